package io.rulemaker.transport.identity;

import io.rulemaker.common.DurableFile;
import io.rulemaker.transport.Certificates;
import io.rulemaker.transport.PeerTls;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.security.auth.x500.X500Principal;

/**
 * The private key of a node, and its certificates. The first certificate of a node is self-signed.
 * Each later one is for a new key and is signed with the previous key, so a peer that knows an
 * earlier key can verify the current one.
 *
 * @param chain the most recent certificates, newest first
 * @param publicKey the name of the node with its current public key
 */
public record NodeKey(PrivateKey privateKey, List<X509Certificate> chain, PublicNodeKey publicKey) {
  public static final Duration VALIDITY = Duration.ofDays(30);

  /** The longest chain that all Java versions accept in a TLS handshake. */
  static final int MAX_CHAIN_LENGTH = 8;

  /** The DER tag of a sequence, and the prefix of a length that takes two bytes. */
  private static final char DER_SEQUENCE = 0x3082;

  /** A node certificate has less than 1,000 bytes, even with the longest node name. */
  private static final int MAX_CERTIFICATE_BYTES = 1_500;

  private static final Duration RENEWAL_AGE = Duration.ofDays(10);
  private static final Pattern PRIVATE_KEY =
      Pattern.compile("(?s)-----BEGIN PRIVATE KEY-----(.*?)-----END PRIVATE KEY-----(.*)");

  public NodeKey {
    chain = List.copyOf(chain);
  }

  private NodeKey(PrivateKey privateKey, List<X509Certificate> chain) {
    this(privateKey, chain, PublicNodeKey.of(chain.get(0)).orElseThrow());
  }

  /** Creates the first certificate of a node. */
  public static NodeKey create(String cluster, String node, KeyPair keys) {
    X500Principal subject = new X500Principal("CN=" + node + ", O=" + cluster);
    return new NodeKey(keys.getPrivate(), List.of(issue(subject, keys, keys.getPrivate())));
  }

  /** Generates the next key. */
  NodeKey renewed() {
    KeyPair keys = Certificates.newKeyPair();
    X509Certificate next = issue(certificate().getSubjectX500Principal(), keys, privateKey);
    return new NodeKey(
        keys.getPrivate(),
        Stream.concat(Stream.of(next), chain.stream()).limit(MAX_CHAIN_LENGTH).toList());
  }

  private static X509Certificate issue(X500Principal subject, KeyPair keys, PrivateKey issuer) {
    try {
      return Certificates.issue(subject, keys.getPublic(), subject, issuer, VALIDITY, List.of());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot issue a certificate", e);
    }
  }

  /** Returns whether the certificate is old, or was issued while the clock was far ahead. */
  boolean isDueForRenewal(Instant now) {
    Duration age = Duration.between(certificate().getNotBefore().toInstant(), now);
    return age.abs().compareTo(RENEWAL_AGE) > 0;
  }

  public X509Certificate certificate() {
    return chain.get(0);
  }

  /** Returns a TLS context that presents this key and accepts the peers that pass a check. */
  public SSLContext tls(PeerTls.Check peers) {
    return PeerTls.context(privateKey, chain, peers);
  }

  /**
   * Reads a PEM file. Fails if any user other than the owner can read or write it. Uses only the
   * JDK, because loading Bouncy Castle's signed jars would slow down every start.
   */
  public static NodeKey read(Path file) throws IOException {
    try {
      if (!PosixFilePermissions.toString(Files.getPosixFilePermissions(file))
          .matches("...--.--.")) {
        throw error(file, "is accessible to other users; run: chmod 600 " + file, null);
      }
      Matcher pem = PRIVATE_KEY.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
      if (!pem.find()) {
        throw new GeneralSecurityException("no private key");
      }
      byte[] encoded = Base64.getMimeDecoder().decode(pem.group(1));
      List<X509Certificate> chain = parse(pem.group(2).getBytes(StandardCharsets.ISO_8859_1));
      if (chain.isEmpty() || PublicNodeKey.of(chain.get(0)).isEmpty()) {
        throw new GeneralSecurityException("no node certificate");
      }
      return new NodeKey(
          KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(encoded)), chain);
    } catch (NoSuchFileException e) {
      throw error(
          file,
          "does not exist; join this node again with 'rulemaker cluster invite NODE --new-key' on a member",
          e);
    } catch (AccessDeniedException e) {
      throw error(file, "cannot be read: permission denied", e);
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw error(
          file,
          "is corrupt; delete it, and join this node again with 'rulemaker cluster invite NODE --new-key' on a member",
          e);
    }
  }

  private static IOException error(Path file, String problem, Exception cause) {
    return new IOException("node key '" + file + "' " + problem, cause);
  }

  /** Creates or replaces a PEM file with mode 0600. */
  public void write(Path file) throws IOException {
    StringBuilder text = new StringBuilder(pem("PRIVATE KEY", privateKey.getEncoded()));
    chain.forEach(certificate -> text.append(pem("CERTIFICATE", encode(List.of(certificate)))));
    DurableFile.write(
        file, text.toString().getBytes(StandardCharsets.UTF_8), DurableFile.Access.PRIVATE);
  }

  private static String pem(String type, byte[] content) {
    String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    return "-----BEGIN " + type + "-----\n" + body + "\n-----END " + type + "-----\n";
  }

  /** Returns the concatenated DER encodings of certificates. */
  static byte[] encode(List<X509Certificate> certificates) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      for (X509Certificate certificate : certificates) {
        bytes.writeBytes(certificate.getEncoded());
      }
    } catch (CertificateException e) {
      throw new IllegalStateException("cannot encode a certificate", e);
    }
    return bytes.toByteArray();
  }

  /**
   * Parses the output of {@link #encode}, which may come from an unauthenticated sender. The JDK's
   * parser recurses without a limit, so it receives only short sequences of a definite length.
   */
  static List<X509Certificate> decode(byte[] bytes) throws CertificateException {
    List<X509Certificate> certificates = new ArrayList<>();
    ByteBuffer in = ByteBuffer.wrap(bytes);
    while (in.hasRemaining()) {
      int start = in.position();
      boolean sequence = in.remaining() >= 4 && in.getChar() == DER_SEQUENCE;
      int length = sequence ? in.getChar() : Integer.MAX_VALUE;
      if (length > Math.min(in.remaining(), MAX_CERTIFICATE_BYTES)) {
        throw new CertificateException("malformed certificate at offset " + start);
      }
      in.position(in.position() + length);
      certificates.addAll(parse(Arrays.copyOfRange(bytes, start, in.position())));
    }
    return certificates;
  }

  /** Parses concatenated certificates in DER or PEM format. */
  private static List<X509Certificate> parse(byte[] bytes) throws CertificateException {
    return CertificateFactory.getInstance("X.509")
        .generateCertificates(new ByteArrayInputStream(bytes))
        .stream()
        .map(X509Certificate.class::cast)
        .toList();
  }
}
