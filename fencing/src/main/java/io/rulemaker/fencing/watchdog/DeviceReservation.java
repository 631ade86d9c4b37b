package io.rulemaker.fencing.watchdog;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * Keeps other programs from opening an armed watchdog, by renaming its device nodes.
 *
 * <p>The kernel excludes them only while the device is open, but the last countdown runs after the
 * service has closed it or died. A program that opened it then would postpone or cancel the reset.
 * The new names need no process, and a reboot restores the old ones. systemd's file descriptor
 * store is no alternative, because it is closed when the unit fails without a restart.
 *
 * @param nodes the usual paths of one device, such as /dev/watchdog and /dev/watchdog0
 */
record DeviceReservation(List<Path> nodes) {
  private static final String SUFFIX = ".rulemaker";

  /** Returns the name of a node while it is reserved. */
  static Path reserved(Path node) {
    return Path.of(node + SUFFIX);
  }

  /** Returns the path under which a node can be opened now. */
  static Path locate(Path node) {
    return Files.exists(reserved(node)) ? reserved(node) : node;
  }

  /** Renames the nodes that are not reserved yet. */
  void acquire() throws IOException {
    for (Path node : nodes) {
      if (Files.exists(node) && Files.notExists(reserved(node))) {
        Files.move(node, reserved(node), StandardCopyOption.ATOMIC_MOVE);
      }
    }
  }

  /** Restores the usual names, and replaces any file that a writer has created there meanwhile. */
  void release() throws IOException {
    for (Path node : nodes) {
      if (Files.exists(reserved(node))) {
        Files.move(reserved(node), node, StandardCopyOption.ATOMIC_MOVE);
      }
    }
  }
}
