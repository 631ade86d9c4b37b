package io.rulemaker.node.https;

import io.rulemaker.admin.change.Caller;
import io.rulemaker.cib.integration.ConsoleSettings.Account;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * A user of the HTTPS server. Only a hash of the token is stored.
 *
 * @param iterations the PBKDF2 iteration count
 * @param salt the PBKDF2 salt, in Base64
 * @param hash the PBKDF2 hash of the token, in Base64
 */
public record User(String name, UserRole role, int iterations, String salt, String hash) {
  public static final String NAME = "[A-Za-z0-9][A-Za-z0-9._-]{0,62}";

  /**
   * The PBKDF2 iteration count. A low count is sufficient because tokens are long and random. A
   * node computes the hash for each client's first request and for every invalid token.
   */
  private static final int ITERATIONS = 10_000;

  private static final int MAX_ITERATIONS = 1_000_000;
  private static final String SCHEME = "pbkdf2-sha256";
  private static final int SALT_BYTES = 16;
  private static final int HASH_BITS = 256;
  private static final int TOKEN_BYTES = 32;

  /** Returns a new random token, in characters that need no quoting. */
  public static String newToken() {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(random(TOKEN_BYTES));
  }

  public static User make(String name, UserRole role, String token) {
    String salt = Base64.getEncoder().withoutPadding().encodeToString(random(SALT_BYTES));
    return new User(name, role, ITERATIONS, salt, hash(token, salt, ITERATIONS));
  }

  /** Returns this user as a caller of the admin API. */
  Caller caller() {
    boolean operator = role == UserRole.OPERATOR;
    return new Caller(name + " over https", operator ? Caller.Role.OPERATOR : Caller.Role.VIEWER);
  }

  /** Returns whether the token is this user's, using a constant-time comparison. */
  boolean hasToken(String token) {
    byte[] expected = Base64.getDecoder().decode(hash);
    byte[] given = Base64.getDecoder().decode(hash(token, salt, iterations));
    return MessageDigest.isEqual(expected, given);
  }

  /** Returns this user as the configuration stores it. */
  public Account account() {
    return new Account(role.text(), SCHEME + ":" + iterations + ":" + salt + ":" + hash);
  }

  /** Reads a stored account; returns empty if it is invalid. */
  static Optional<User> of(String name, Account account) {
    String[] parts = account.tokenHash().split(":");
    if (parts.length != 4 || !parts[0].equals(SCHEME) || !parts[1].matches("\\d{1,7}")) {
      return Optional.empty();
    }
    int iterations = Integer.parseInt(parts[1]);
    if (iterations < 1
        || iterations > MAX_ITERATIONS
        || decodedLength(parts[2]) < SALT_BYTES
        || decodedLength(parts[3]) != HASH_BITS / 8) {
      return Optional.empty();
    }
    return UserRole.of(account.role())
        .map(role -> new User(name, role, iterations, parts[2], parts[3]));
  }

  /** Returns the decoded length of a Base64 string in bytes, or -1 if it is invalid. */
  private static int decodedLength(String text) {
    try {
      return Base64.getDecoder().decode(text).length;
    } catch (IllegalArgumentException e) {
      return -1;
    }
  }

  static byte[] random(int count) {
    byte[] bytes = new byte[count];
    new SecureRandom().nextBytes(bytes);
    return bytes;
  }

  private static String hash(String token, String salt, int iterations) {
    try {
      // PBKDF2 rejects an empty password, so use a single space, which is never a valid token.
      char[] password = token.isEmpty() ? new char[] {' '} : token.toCharArray();
      PBEKeySpec spec =
          new PBEKeySpec(password, Base64.getDecoder().decode(salt), iterations, HASH_BITS);
      byte[] hash =
          SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256").generateSecret(spec).getEncoded();
      return Base64.getEncoder().withoutPadding().encodeToString(hash);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime lacks PBKDF2", e);
    }
  }
}
