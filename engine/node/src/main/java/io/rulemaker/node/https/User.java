package io.rulemaker.node.https;

import com.google.common.hash.Hashing;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.cib.integration.ConsoleSettings.Account;
import io.rulemaker.controller.acl.AccessControl;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;

/**
 * A user of the HTTPS server. Only a hash of the token is stored. A token is long and random, so
 * its hash needs neither a salt nor iterations.
 *
 * @param hash the SHA-256 hash of the token, in hexadecimal
 */
public record User(String name, UserRole role, String hash) {
  public static final String NAME = "[A-Za-z0-9][A-Za-z0-9._-]{0,62}";

  private static final String SCHEME = "sha256:";
  private static final int TOKEN_BYTES = 32;

  /** Returns a new random token, in characters that need no quoting. */
  public static String newToken() {
    byte[] bytes = new byte[TOKEN_BYTES];
    new SecureRandom().nextBytes(bytes);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  /** Creates a user, given a token such as one from {@link #newToken}. */
  public static User make(String name, UserRole role, String token) {
    return new User(name, role, HexFormat.of().formatHex(digest(token)));
  }

  /** Returns this user as a caller of the admin API. */
  Caller caller() {
    boolean operator = role == UserRole.OPERATOR;
    return new Caller(name + " over https", operator ? Caller.Role.OPERATOR : Caller.Role.VIEWER);
  }

  /** Returns whether the token is this user's, using a constant-time comparison. */
  boolean hasToken(String token) {
    return MessageDigest.isEqual(HexFormat.of().parseHex(hash), digest(token));
  }

  /** Returns this user as the configuration stores it. */
  public Account account() {
    return new Account(role.text(), SCHEME + hash);
  }

  /** Reads a stored account; returns empty if it is null or invalid. */
  static Optional<User> of(String name, Account account) {
    return account == null || !account.tokenHash().matches(SCHEME + "[0-9a-f]{64}")
        ? Optional.empty()
        : UserRole.of(account.role())
            .map(role -> new User(name, role, account.tokenHash().substring(SCHEME.length())))
            .filter(user -> !user.evadesAcls());
  }

  /** Returns whether the name would exempt this user from ACLs, which makes the user invalid. */
  public boolean evadesAcls() {
    return AccessControl.isExempt(name);
  }

  private static byte[] digest(String token) {
    return Hashing.sha256().hashString(token, StandardCharsets.UTF_8).asBytes();
  }
}
