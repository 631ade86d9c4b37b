package io.rulemaker.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.transport.Certificates;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;

/** Tests what the certificates and join codes of {@code cluster setup} are bound to. */
class SetupSecretTest {
  private final SetupSecret secret =
      new SetupSecret(
          "x".repeat(32), "demo", MemberList.parse(List.of("a=127.0.0.1", "b=127.0.0.2"), 1));

  private X509Certificate newServer() throws GeneralSecurityException {
    return secret.newCertificate().chain().get(0);
  }

  @Test
  void codeIsValidForOneNodeAtOneServer() throws GeneralSecurityException {
    X509Certificate server = newServer();
    JoinCode code = secret.codeFor("b", server);

    assertTrue(code.admits(secret.codeFor("b", server).secret()));
    assertFalse(code.admits(secret.codeFor("a", server).secret()));
    assertFalse(code.admits(secret.codeFor("b", newServer()).secret()));
  }

  @Test
  void subjectIsValidOnlyWithItsKey() throws GeneralSecurityException {
    X500Principal name = newServer().getSubjectX500Principal();
    KeyPair keys = Certificates.newKeyPair();
    X509Certificate copy =
        Certificates.issue(
            name, keys.getPublic(), name, keys.getPrivate(), Duration.ofDays(1), List.of());

    assertThrows(CertificateException.class, () -> secret.codeFor("b", copy));
  }
}
