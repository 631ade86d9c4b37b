package io.rulemaker.node.request;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks up the groups of users in the system's databases. */
final class UserGroups {
  private static final Logger LOG = LoggerFactory.getLogger(UserGroups.class);
  private static final long LOOKUP_TIMEOUT_SECONDS = 10;

  private UserGroups() {}

  /**
   * Returns the names of a user's groups; empty if the user does not exist.
   *
   * @throws IllegalStateException if the lookup fails or times out, because a deny rule may depend
   *     on the groups
   */
  static Collection<String> of(String user) {
    try {
      Process id =
          new ProcessBuilder("id", "-Gn", "--", user)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      if (!id.waitFor(LOOKUP_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        id.destroyForcibly();
        throw new IllegalStateException("cannot look up the groups of [" + user + "]: timed out");
      }
      String names = new String(id.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (id.exitValue() != 0) {
        LOG.debug("User [{}] does not exist on this machine", user);
        return List.of();
      }
      return List.of(names.strip().split("\\s+"));
    } catch (IOException e) {
      throw new IllegalStateException(
          "cannot look up the groups of [" + user + "]: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(
          "cannot look up the groups of [" + user + "]: interrupted", e);
    }
  }
}
