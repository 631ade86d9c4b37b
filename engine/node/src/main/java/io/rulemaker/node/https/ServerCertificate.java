package io.rulemaker.node.https;

import io.rulemaker.transport.Certificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.util.io.pem.PemObject;

/**
 * The private key and certificates of a node's HTTPS server, stored in one PEM file with mode 0600.
 *
 * @param chain the certificate chain, starting with the node's own certificate
 */
public record ServerCertificate(PrivateKey key, List<X509Certificate> chain) {
  private static final Duration VALIDITY = Duration.ofDays(3650);

  public ServerCertificate {
    chain = List.copyOf(chain);
  }

  /**
   * Reads a PEM file. On failure, the exception has a one-line message suitable for the operator.
   */
  public static ServerCertificate read(Path file) throws IOException {
    if (!Files.exists(file)) {
      throw new IOException(
          "'" + file + "' does not exist; 'rulemaker cluster certificate' creates it");
    }
    String text = SecretFile.read(file);
    try {
      List<X509Certificate> chain = Pem.certificates(text);
      if (chain.isEmpty()) {
        throw new IOException("certificate '" + file + "' contains no certificate in PEM format");
      }
      ServerCertificate read = new ServerCertificate(Pem.privateKey(text), chain);
      if (!read.keyMatches()) {
        throw new IOException(
            "certificate '%s' does not match its private key; put the node's certificate first"
                .formatted(file));
      }
      return read;
    } catch (GeneralSecurityException e) {
      throw new IOException("certificate '" + file + "' cannot be used: " + e.getMessage(), e);
    }
  }

  /**
   * Returns whether the private key matches the certificate. Without this check, a mismatch would
   * surface only when a client connects.
   */
  private boolean keyMatches() throws GeneralSecurityException {
    String kind = key.getAlgorithm();
    String algorithm =
        switch (kind) {
          case "EC" -> "SHA256withECDSA";
          case "RSA" -> "SHA256withRSA";
          default -> kind;
        };
    Signature signature = Signature.getInstance(algorithm);
    signature.initSign(key);
    signature.update(chain.get(0).getEncoded());
    byte[] signed = signature.sign();
    try {
      signature.initVerify(chain.get(0).getPublicKey());
      signature.update(chain.get(0).getEncoded());
      return signature.verify(signed);
    } catch (GeneralSecurityException e) {
      return false; // the keys are of different types
    }
  }

  /** Generates a key and a self-signed certificate for the given host names and addresses. */
  public static ServerCertificate generate(Collection<String> names) throws IOException {
    try {
      KeyPair keys = Certificates.newKeyPair();
      X500Principal name = new X500Principal("CN=" + names.iterator().next());
      X509Certificate certificate =
          Certificates.issue(name, keys.getPublic(), name, keys.getPrivate(), VALIDITY, names);
      return new ServerCertificate(keys.getPrivate(), List.of(certificate));
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot create a certificate for " + names + ": " + e.getMessage(), e);
    }
  }

  /** Generates a key and a self-signed certificate, and writes them to a file with mode 0600. */
  public static void make(Path file, Collection<String> names) throws IOException {
    ServerCertificate generated = generate(names);
    PemObject pkcs8 = new PemObject("PRIVATE KEY", generated.key().getEncoded());
    SecretFile.write(file, generated.certificateChainPem() + Pem.write(List.of(pkcs8)));
  }

  /** Returns the certificates in PEM format without the private key, for clients to trust. */
  public String certificateChainPem() throws IOException {
    return Pem.write(chain);
  }

  /** Returns the expiry time of the node's own certificate in milliseconds since the Unix epoch. */
  public long expiresAtMs() {
    return chain.get(0).getNotAfter().getTime();
  }

  /** Returns the SHA-256 fingerprint of the node's own certificate, as browsers show it. */
  public String fingerprint() throws GeneralSecurityException {
    byte[] digest = MessageDigest.getInstance("SHA-256").digest(chain.get(0).getEncoded());
    return HexFormat.ofDelimiter(":").formatHex(digest).toUpperCase(Locale.ROOT);
  }
}
