package io.rulemaker.cli.https;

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
  private static final User NOBODY = User.make("nobody", UserRole.VIEWER, User.newToken());

  private static final String MAC = "HmacSHA256";

  private final WatchedFile file;
  private final SecretKeySpec key;
  private volatile Known known = new Known(Map.of());

  /** The users from the file, and digests of the tokens verified since it was loaded. */
  private record Known(Map<String, User> users, Map<String, byte[]> right) {
    Known(Map<String, User> users) {
      this(users, new ConcurrentHashMap<>());
    }
  }

  Users(Path file) {
    this.file = new WatchedFile(file);
    byte[] random = new byte[32];
    new SecureRandom().nextBytes(random);
    this.key = new SecretKeySpec(random, MAC);
    look();
  }

  /** Reloads the file if it has changed. */
  synchronized void look() {
    if (!file.changed()) {
      return;
    }
    try {
      known = new Known(new HashMap<>(UsersFile.read(file.path())));
      LOG.info("Loaded {} HTTPS users from [{}]", known.users().size(), file.path());
    } catch (IOException e) {
      known = new Known(Map.of());
      LOG.error("No user may log in over HTTPS: {}", e.getMessage());
    }
  }

  /**
   * Returns the user if this token has been verified before, or null otherwise. This is the fast
   * path.
   */
  User findVerifiedUser(String name, String token) {
    Known now = known;
    byte[] right = now.right().get(name);
    return right != null && MessageDigest.isEqual(right, digest(token))
        ? now.users().get(name)
        : null;
  }

  /**
   * Verifies a token and returns its user, or null if it is invalid. Checks are serialized because
   * each takes milliseconds of CPU time.
   */
  User check(String name, String token) {
    Known now = known;
    User user = now.users().get(name);
    boolean right;
    synchronized (key) {
      right = (user == null ? NOBODY : user).has(token);
    }
    if (!right || user == null) {
      return null;
    }
    now.right().put(name, digest(token));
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
