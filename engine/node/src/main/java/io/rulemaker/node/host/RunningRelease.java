package io.rulemaker.node.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Lets the {@code rulemaker} command of a package find the release of the running service. */
public final class RunningRelease {
  private RunningRelease() {}

  /** Links to the launcher of this service, or removes the link if it runs from a checkout. */
  public static void publish(Path link) throws IOException {
    Files.deleteIfExists(link);
    String launcher = System.getProperty("rulemaker.release-launcher");
    if (launcher != null) {
      Files.createSymbolicLink(link, Path.of(launcher));
    }
  }
}
