package io.rulemaker.transport.identity;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The public key of a node. Its text form, {@code CLUSTER:NODE:KEY}, is not secret, and is what an
 * operator enrolls.
 *
 * @param cluster the random ID of the cluster
 * @param encoded a NIST P-256 key in X.509 format, in URL-safe Base64
 */
public record PublicNodeKey(String cluster, String node, String encoded) {
  private static final String NAME = "([A-Za-z0-9._-]{1,255})";
  private static final String CLUSTER = "([0-9a-f]{16})";
  private static final Pattern SUBJECT = Pattern.compile("CN=" + NAME + ",O=" + CLUSTER);

  /** The fixed beginning of the key identifies the algorithm and the curve. */
  private static final Pattern TEXT =
      Pattern.compile(CLUSTER + ":" + NAME + ":(MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE[\\w-]{86})");

  /** Parses the text form; empty if it is malformed. */
  public static Optional<PublicNodeKey> parse(String text) {
    Matcher parts = TEXT.matcher(text);
    return parts.matches()
        ? Optional.of(new PublicNodeKey(parts.group(1), parts.group(2), parts.group(3)))
        : Optional.empty();
  }

  /** Returns the key for an encoding in X.509 format; empty if it is not a P-256 key. */
  public static Optional<PublicNodeKey> of(String cluster, String node, byte[] key) {
    String encoded = Base64.getUrlEncoder().withoutPadding().encodeToString(key);
    return parse(cluster + ":" + node + ":" + encoded);
  }

  /** Returns the key that a certificate claims, without verifying the claim. */
  public static Optional<PublicNodeKey> of(X509Certificate certificate) {
    Matcher subject = SUBJECT.matcher(certificate.getSubjectX500Principal().getName());
    return subject.matches()
        ? of(subject.group(2), subject.group(1), certificate.getPublicKey().getEncoded())
        : Optional.empty();
  }

  /**
   * Returns a 63-bit ID taken from the key. It distinguishes the keys of one node, but does not
   * authenticate them.
   */
  public long id() {
    byte[] bytes = Base64.getUrlDecoder().decode(encoded);
    return ByteBuffer.wrap(bytes).getLong(bytes.length - Long.BYTES) & Long.MAX_VALUE;
  }

  PublicKey decode() throws GeneralSecurityException {
    return KeyFactory.getInstance("EC")
        .generatePublic(new X509EncodedKeySpec(Base64.getUrlDecoder().decode(encoded)));
  }

  /** Returns the key in a certificate if this key has signed it for the same node. */
  Optional<PublicNodeKey> successorIn(X509Certificate certificate) {
    return of(certificate)
        .filter(next -> next.cluster.equals(cluster) && next.node.equals(node))
        .filter(next -> !next.equals(this) && hasSigned(certificate));
  }

  private boolean hasSigned(X509Certificate certificate) {
    try {
      certificate.verify(decode());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  @Override
  public String toString() {
    return cluster + ":" + node + ":" + encoded;
  }
}
