package io.rulemaker.node.https;

import io.rulemaker.transport.Hmac;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The users of the HTTPS server, loaded from the users file. If the file is invalid or readable by
 * others, all logins are rejected.
 */
final class Users {
  private static final Logger LOG = LoggerFactory.getLogger(Users.class);

  /**
   * A placeholder for unknown user names, so that they take as long to reject as invalid tokens.
   */
  private static final User DUMMY_USER = User.make("nobody", UserRole.VIEWER, User.newToken());

  private final WatchedFile file;
  private final byte[] key = User.random(32);
  private volatile Snapshot snapshot = new Snapshot(Map.of());

  /**
   * The contents of the users file, and digests of the tokens that were verified since the file was
   * loaded.
   */
  private record Snapshot(Map<String, User> users, Map<String, byte[]> verified) {
    Snapshot(Map<String, User> users) {
      this(users, new ConcurrentHashMap<>());
    }
  }

  Users(Path file) {
    this.file = new WatchedFile(file);
    reloadIfChanged();
  }

  synchronized void reloadIfChanged() {
    if (!file.changed()) {
      return;
    }
    try {
      snapshot = new Snapshot(UsersFile.read(file.path()));
      LOG.info("Loaded {} HTTPS users from '{}'", snapshot.users().size(), file.path());
    } catch (IOException e) {
      snapshot = new Snapshot(Map.of());
      LOG.error("Cannot load the users file; rejecting all HTTPS logins: {}", e.getMessage());
    }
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
