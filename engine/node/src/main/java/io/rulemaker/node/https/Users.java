package io.rulemaker.node.https;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The users of the HTTPS server, loaded from the users file. If the file is invalid or readable by
 * others, all logins are rejected.
 */
final class Users {
  private static final Logger LOG = LoggerFactory.getLogger(Users.class);

  /**
   * A dummy user that is checked for unknown names, so that they take as long to reject as an
   * invalid token.
   */
  private static final User DUMMY_USER = User.make("nobody", UserRole.VIEWER, User.newToken());

  private static final String MAC = "HmacSHA256";

  private final WatchedFile file;
  private final SecretKeySpec key;
  private volatile Snapshot snapshot = new Snapshot(Map.of());

  /** The users from the file, and digests of the tokens verified since it was loaded. */
  private record Snapshot(Map<String, User> users, Map<String, byte[]> verified) {
    Snapshot(Map<String, User> users) {
      this(users, new ConcurrentHashMap<>());
    }
  }

  Users(Path file) {
    this.file = new WatchedFile(file);
    byte[] random = new byte[32];
    new SecureRandom().nextBytes(random);
    this.key = new SecretKeySpec(random, MAC);
    reloadIfChanged();
  }

  /** Reloads the file if it has changed. */
  synchronized void reloadIfChanged() {
    if (!file.changed()) {
      return;
    }
    try {
      snapshot = new Snapshot(new HashMap<>(UsersFile.read(file.path())));
      LOG.info("Loaded {} HTTPS users from [{}]", snapshot.users().size(), file.path());
    } catch (IOException e) {
      snapshot = new Snapshot(Map.of());
      LOG.error("Rejecting all HTTPS logins: {}", e.getMessage());
    }
  }

  /**
   * Returns the user if this token has been verified before, or null otherwise. This is the fast
   * path.
   */
  User findVerifiedUser(String name, String token) {
    Snapshot current = snapshot;
    byte[] expected = current.verified().get(name);
    return expected != null && MessageDigest.isEqual(expected, digest(token))
        ? current.users().get(name)
        : null;
  }

  /**
   * Verifies a token and returns its user, or null if it is invalid. Checks are serialized because
   * each takes milliseconds of CPU time.
   */
  User verify(String name, String token) {
    Snapshot current = snapshot;
    User user = current.users().get(name);
    boolean valid;
    synchronized (key) {
      valid = (user == null ? DUMMY_USER : user).has(token);
    }
    if (!valid || user == null) {
      return null;
    }
    current.verified().put(name, digest(token));
    return user;
  }

  private byte[] digest(String token) {
    try {
      Mac mac = Mac.getInstance(MAC);
      mac.init(key);
      return mac.doFinal(token.getBytes(StandardCharsets.UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime lacks " + MAC, e);
    }
  }
}
