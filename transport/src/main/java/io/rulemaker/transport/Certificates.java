package io.rulemaker.transport;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * Creates X.509 certificates. Bouncy Castle only encodes them: the JDK's providers generate the
 * keys and signatures, and no provider is registered.
 */
public final class Certificates {
  private Certificates() {}

  /** Generates a key pair on the NIST P-256 curve. */
  public static KeyPair newKeyPair() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime lacks the P-256 curve", e);
    }
  }

  /**
   * Issues a certificate that is valid from now on. For a self-signed certificate, pass the subject
   * and its private key as the issuer.
   *
   * @param hosts the host names and IP addresses for the subject alternative names; may be empty
   * @throws GeneralSecurityException if an IP address is invalid, or the issuer's key cannot sign
   */
  public static X509Certificate issue(
      X500Principal subject,
      PublicKey subjectKey,
      X500Principal issuer,
      PrivateKey issuerKey,
      Duration validity,
      Collection<String> hosts)
      throws GeneralSecurityException {
    Instant now = Instant.now();
    BigInteger serial = new BigInteger(127, new SecureRandom());
    X509v3CertificateBuilder builder =
        new JcaX509v3CertificateBuilder(
            issuer, serial, Date.from(now), Date.from(now.plus(validity)), subject, subjectKey);
    try {
      builder.addExtension(
          Extension.subjectKeyIdentifier,
          /* isCritical= */ false,
          new JcaX509ExtensionUtils().createSubjectKeyIdentifier(subjectKey));
      if (!hosts.isEmpty()) {
        GeneralName[] names = hosts.stream().map(Certificates::name).toArray(GeneralName[]::new);
        builder.addExtension(
            Extension.subjectAlternativeName, /* isCritical= */ false, new GeneralNames(names));
      }
      return new JcaX509CertificateConverter()
          .getCertificate(
              builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(issuerKey)));
    } catch (IOException | OperatorCreationException | IllegalArgumentException e) {
      throw new GeneralSecurityException(e.getMessage(), e);
    }
  }

  private static GeneralName name(String host) {
    boolean address = host.contains(":") || host.matches("\\d{1,3}(\\.\\d{1,3}){3}");
    return new GeneralName(address ? GeneralName.iPAddress : GeneralName.dNSName, host);
  }
}
