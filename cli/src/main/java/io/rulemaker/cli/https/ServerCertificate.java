package io.rulemaker.cli.https;

import io.rulemaker.transport.Keytool;
import io.rulemaker.transport.TemporaryDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The private key and certificates of a node's HTTPS server, stored in one PEM file with mode 0600.
 *
 * @param chain the certificate chain, starting with the node's own certificate
 */
public record ServerCertificate(PrivateKey key, List<X509Certificate> chain) {
  private static final String ALIAS = "https";

  /** The password of keytool's temporary keystore, which is deleted immediately after use. */
  private static final String PASSWORD = "rulemaker";

  private static final int VALID_DAYS = 3650;

  public ServerCertificate {
    chain = List.copyOf(chain);
  }

  /**
   * Reads the key and certificates from a PEM file.
   *
   * @throws IOException if the file is unusable; the message is a single line for the operator
   */
  public static ServerCertificate read(Path file) throws IOException {
    if (!Files.exists(file)) {
      throw new IOException(
          "[" + file + "] does not exist; 'rulemaker cluster certificate make' makes it");
    }
    String text = SecretFile.read(file);
    try {
      List<X509Certificate> chain = Pem.certificates(text);
      if (chain.isEmpty()) {
        throw new IOException("certificate [" + file + "] holds no certificate in PEM");
      }
      ServerCertificate read = new ServerCertificate(Pem.privateKey(text), chain);
      read.requireMatchingKey(file);
      return read;
    } catch (GeneralSecurityException e) {
      throw new IOException("certificate [" + file + "] cannot be used: " + e.getMessage(), e);
    }
  }

  /**
   * Verifies that the key matches the certificate; otherwise the mismatch would surface only when a
   * client connects.
   */
  private void requireMatchingKey(Path file) throws GeneralSecurityException, IOException {
    String kind = key.getAlgorithm();
    String algorithm =
        switch (kind) {
          case "EC" -> "SHA256withECDSA";
          case "RSA" -> "SHA256withRSA";
          default -> kind;
        };
    java.security.Signature signature = java.security.Signature.getInstance(algorithm);
    signature.initSign(key);
    signature.update(chain.get(0).getEncoded());
    byte[] signed = signature.sign();
    try {
      signature.initVerify(chain.get(0).getPublicKey());
      signature.update(chain.get(0).getEncoded());
      if (signature.verify(signed)) {
        return;
      }
    } catch (GeneralSecurityException e) {
      throw keyMismatchError(file, e);
    }
    throw keyMismatchError(file, null);
  }

  private static IOException keyMismatchError(Path file, Exception cause) {
    return new IOException(
        "certificate [" + file + "] does not belong to the key in it; put the node's own first",
        cause);
  }

  /**
   * Generates a self-signed certificate and writes it to a file with mode 0600.
   *
   * @param names the host names and addresses by which clients reach this node
   * @throws IOException if generation fails; the message is a single line for the operator
   */
  public static void make(Path file, Collection<String> names) throws IOException {
    try (TemporaryDirectory workshop = new TemporaryDirectory()) {
      Path made = workshop.file("made.p12");
      String alternatives =
          names.stream()
              .map(name -> (isAddress(name) ? "ip:" : "dns:") + name)
              .collect(Collectors.joining(","));
      Keytool.generateKeyPair(
          made,
          PASSWORD,
          ALIAS,
          "CN=" + names.iterator().next(),
          VALID_DAYS,
          List.of("san=" + alternatives));
      KeyStore store = KeyStore.getInstance("PKCS12");
      try (InputStream in = Files.newInputStream(made)) {
        store.load(in, PASSWORD.toCharArray());
      }
      String text =
          Pem.write((X509Certificate) store.getCertificate(ALIAS))
              + Pem.write((PrivateKey) store.getKey(ALIAS, PASSWORD.toCharArray()));
      SecretFile.write(file, text);
    } catch (GeneralSecurityException e) {
      throw new IOException("no certificate was made: " + e.getMessage(), e);
    }
  }

  private static boolean isAddress(String name) {
    return name.contains(":") || name.matches("\\d{1,3}(\\.\\d{1,3}){3}");
  }

  /**
   * Returns the certificates in PEM format without the private key, for distribution to clients.
   */
  public String certificateChainPem() throws GeneralSecurityException {
    StringBuilder text = new StringBuilder();
    for (X509Certificate certificate : chain) {
      text.append(Pem.write(certificate));
    }
    return text.toString();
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
