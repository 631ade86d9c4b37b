package io.rulemaker.agents;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The runtime drop-in of a unit that the cluster runs. It makes systemd stop the node service first
 * at shutdown, so that the cluster stops the unit in its own order. It also disables automatic
 * restarts, which would hide a failure from the cluster.
 */
record UnitOverride(Path runtimeUnits, String unit) {
  private static final String ORDER = "[Unit]\nBefore=rulemaker.service\n";
  private static final String NO_RESTART = "[Service]\nRestart=no\n";

  /** Creates the drop-in if systemd is running, and returns whether systemd must reload. */
  boolean install() throws IOException {
    if (!Files.isWritable(runtimeUnits) || Files.exists(file())) {
      return false;
    }
    Files.createDirectories(file().getParent());
    Files.writeString(file(), unit.endsWith(".service") ? ORDER + NO_RESTART : ORDER);
    return true;
  }

  /** Deletes the drop-in, and returns whether systemd must reload. */
  boolean remove() throws IOException {
    return Files.deleteIfExists(file());
  }

  /** Drop-ins are applied in name order, so this name takes precedence over the usual ones. */
  private Path file() {
    return runtimeUnits.resolve(unit + ".d").resolve("zz-rulemaker.conf");
  }
}
