package io.rulemaker.agents;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * The runtime drop-in of a unit that the cluster runs. It makes systemd stop the node service first
 * at shutdown, so that the cluster stops the unit in its own order. While the cluster monitors the
 * unit, it also disables automatic restarts, which would hide a failure.
 */
record UnitOverride(Path runtimeUnits, String unit) {
  private static final String ORDER = "[Unit]\nBefore=rulemaker.service\n";
  private static final String NO_RESTART = "[Service]\nRestart=no\n";

  /** Creates the drop-in if systemd is running, and returns whether systemd must reload. */
  boolean install() throws IOException {
    return Files.isWritable(runtimeUnits)
        && write(unit.endsWith(".service") ? ORDER + NO_RESTART : ORDER);
  }

  /** Restores the unit's own {@code Restart=}, and returns whether systemd must reload. */
  boolean allowRestarts() throws IOException {
    return Files.exists(file()) && write(ORDER);
  }

  /** Replaces the file in one step, because systemd may reload for another unit at any time. */
  private boolean write(String text) throws IOException {
    if (Files.exists(file()) && Files.readString(file()).equals(text)) {
      return false;
    }
    Files.createDirectories(file().getParent());
    Path next = Files.writeString(file().resolveSibling("zz-rulemaker.new"), text);
    Files.move(next, file(), StandardCopyOption.ATOMIC_MOVE);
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
