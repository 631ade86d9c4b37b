package io.rulemaker.node.host;

import io.rulemaker.common.release.ReleasePin;
import io.rulemaker.node.channel.LiveClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Lets the {@code rulemaker} command of a package find the release of the running service. */
public final class RunningRelease {
  /** The link of the service with the default socket. */
  public static final Path LAUNCHER = Path.of(LiveClient.SOCKET + ".launcher");

  private RunningRelease() {}

  /** Links to the launcher of this service, or removes the link if it runs from a checkout. */
  public static void publish(Path link) throws IOException {
    Files.deleteIfExists(link);
    Path launcher = ReleasePin.ownLauncher().orElse(null);
    if (launcher != null) {
      Files.createSymbolicLink(link, launcher);
    }
  }
}
