package io.rulemaker.cli.cluster;

import static com.google.common.primitives.Bytes.concat;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Locale;

/**
 * A single-use code that lets one host join a cluster. It has two 80-bit halves: the first
 * authenticates the inviting host, the second the joining host.
 *
 * @param certificate a prefix of the SHA-256 hash of the inviting host's certificate
 * @param secret random bytes
 */
record JoinCode(byte[] certificate, byte[] secret) {
  private static final int HALF_BYTES = 10;

  static final int SECRET_BYTES = HALF_BYTES;

  private static final int RADIX = 32;
  private static final int CHARACTERS = 2 * HALF_BYTES * 8 / 5;
  private static final SecureRandom RANDOM = new SecureRandom();

  /** Generates a code for an inviting host that presents the given certificate. */
  static JoinCode make(X509Certificate shown) throws GeneralSecurityException {
    byte[] secret = new byte[HALF_BYTES];
    RANDOM.nextBytes(secret);
    return of(shown, secret);
  }

  static JoinCode of(X509Certificate shown, byte[] secret) throws GeneralSecurityException {
    return new JoinCode(digest(shown), secret);
  }

  /** Parses a code entered by the user, ignoring case, whitespace and hyphens. */
  static JoinCode parse(String text) {
    String digits = text.replaceAll("[\\s-]", "").toLowerCase(Locale.ROOT);
    if (!digits.matches("[0-9a-v]{" + CHARACTERS + "}")) {
      throw INVALID_ARGUMENT.exception(
          "Invalid join code '%s': copy the whole line that 'rulemaker cluster invite' prints.",
          text);
    }
    byte[] all = new BigInteger(digits, RADIX).toByteArray();
    byte[] bytes = new byte[2 * HALF_BYTES];
    int length = Math.min(all.length, bytes.length); // BigInteger may prepend a sign byte
    System.arraycopy(all, all.length - length, bytes, bytes.length - length, length);
    return new JoinCode(
        Arrays.copyOf(bytes, HALF_BYTES), Arrays.copyOfRange(bytes, HALF_BYTES, bytes.length));
  }

  private static byte[] digest(X509Certificate shown) throws GeneralSecurityException {
    byte[] all = MessageDigest.getInstance("SHA-256").digest(shown.getEncoded());
    return Arrays.copyOf(all, HALF_BYTES);
  }

  boolean isFrom(X509Certificate shown) throws GeneralSecurityException {
    return MessageDigest.isEqual(certificate, digest(shown));
  }

  /** Returns whether a secret matches this code. The comparison takes constant time. */
  boolean admits(byte[] other) {
    return MessageDigest.isEqual(secret, other);
  }

  /** Returns the code in groups of four characters. */
  @Override
  public String toString() {
    String digits = new BigInteger(1, concat(certificate, secret)).toString(RADIX);
    String padded = "0".repeat(CHARACTERS - digits.length()) + digits;
    return padded.replaceAll("(.{4})(?!$)", "$1-");
  }
}
