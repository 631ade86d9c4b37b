package io.rulemaker.node.https;

import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.transport.Hmac;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The users of the HTTPS server, from the cluster's configuration. */
final class Users {
  private static final Logger LOG = LoggerFactory.getLogger(Users.class);

  /**
   * A placeholder for unknown user names, so that they take as long to reject as invalid tokens.
   */
  private static final User DUMMY_USER = User.make("nobody", UserRole.VIEWER, User.newToken());

  private final Supplier<ConsoleSettings> settings;
  private final byte[] key = User.random(32);
  private Map<String, ConsoleSettings.Account> accounts = Map.of();
  private volatile Snapshot snapshot = new Snapshot(Map.of());

  /** The users, and digests of the tokens that were verified since the users last changed. */
  private record Snapshot(Map<String, User> users, Map<String, byte[]> verified) {
    Snapshot(Map<String, User> users) {
      this(users, new ConcurrentHashMap<>());
    }
  }

  Users(Supplier<ConsoleSettings> settings) {
    this.settings = settings;
  }

  synchronized void reloadIfChanged() {
    Map<String, ConsoleSettings.Account> configured = settings.get().users();
    if (configured.equals(accounts)) {
      return;
    }
    accounts = configured;
    Map<String, User> users = new HashMap<>();
    accounts.forEach(
        (name, account) ->
            User.of(name, account)
                .ifPresentOrElse(
                    user -> users.put(name, user),
                    () ->
                        LOG.error(
                            "Ignoring HTTPS user '{}' because its entry is invalid; remove it with"
                                + " 'rulemaker cluster user remove'",
                            name)));
    snapshot = new Snapshot(users);
  }

  /** Returns whether a user still exists, with the same role and token. */
  boolean isCurrent(User user) {
    return user.equals(snapshot.users().get(user.name()));
  }

  /**
   * Returns the user if this token has been verified before, or null. Avoids the slow token hash.
   */
  User findVerifiedUser(String name, String token) {
    Snapshot current = snapshot;
    byte[] expected = current.verified().get(name);
    return expected != null && MessageDigest.isEqual(expected, digest(token))
        ? current.users().get(name)
        : null;
  }

  /**
   * Verifies a token and returns its user, or null if the credentials are invalid. Only one token
   * is hashed at a time, because hashing is CPU-intensive.
   */
  User verify(String name, String token) {
    Snapshot current = snapshot;
    User user = current.users().get(name);
    boolean valid;
    synchronized (key) {
      valid = (user == null ? DUMMY_USER : user).hasToken(token);
    }
    if (!valid || user == null) {
      return null;
    }
    current.verified().put(name, digest(token));
    return user;
  }

  private byte[] digest(String token) {
    return Hmac.sha256(key, token.getBytes(StandardCharsets.UTF_8));
  }
}
