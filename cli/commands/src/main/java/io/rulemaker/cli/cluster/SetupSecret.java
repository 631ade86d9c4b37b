package io.rulemaker.cli.cluster;

import com.google.common.hash.HashCode;
import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import io.rulemaker.node.https.ServerCertificate;
import io.rulemaker.transport.Certificates;
import io.rulemaker.transport.identity.Bytes;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;

/**
 * Derives the certificate and the join codes of an {@link Invitation} from the secret of {@code
 * cluster setup}, so that nobody has to carry codes between the hosts. Both depend on the cluster
 * name and the member list, so hosts that disagree on those never admit each other.
 */
final class SetupSecret {
  private final HashFunction mac;

  SetupSecret(String secret, String cluster, MemberList members) {
    String list =
        members.addresses().entrySet().stream()
            .map(member -> member.getKey() + "=" + String.join(",", member.getValue()))
            .collect(Collectors.joining(" "));
    HashCode key =
        Hashing.hmacSha256(Bytes.utf8(secret)).hashBytes(Bytes.utf8(cluster + " " + list));
    this.mac = Hashing.hmacSha256(key.asBytes());
  }

  /** Generates a TLS key, and a certificate whose subject proves knowledge of the secret. */
  ServerCertificate newCertificate() throws GeneralSecurityException {
    KeyPair keys = Certificates.newKeyPair();
    X500Principal name = subject(keys.getPublic());
    X509Certificate certificate =
        Certificates.issue(
            name, keys.getPublic(), name, keys.getPrivate(), Duration.ofDays(1), List.of());
    return new ServerCertificate(keys.getPrivate(), List.of(certificate));
  }

  /**
   * Returns the join code of a node, which is valid only at the server with this certificate.
   *
   * @throws CertificateException if that server has another secret, cluster name or member list
   */
  JoinCode codeFor(String node, X509Certificate server) throws GeneralSecurityException {
    PublicKey key = server.getPublicKey();
    if (!MessageDigest.isEqual(
        Bytes.utf8(subject(key).getName()),
        Bytes.utf8(server.getSubjectX500Principal().getName()))) {
      throw new CertificateException("the certificate does not match the secret");
    }
    byte[] proof = proof("node " + node, key).asBytes();
    return JoinCode.of(server, Arrays.copyOf(proof, JoinCode.SECRET_BYTES));
  }

  private X500Principal subject(PublicKey server) {
    return new X500Principal("CN=" + proof("server", server));
  }

  private HashCode proof(String purpose, PublicKey server) {
    return mac.newHasher()
        .putBytes(Bytes.utf8(purpose + "\n"))
        .putBytes(server.getEncoded())
        .hash();
  }
}
