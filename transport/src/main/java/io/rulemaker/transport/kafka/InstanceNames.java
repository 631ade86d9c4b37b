package io.rulemaker.transport.kafka;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.UUID;

/**
 * Names the instances of a node as {@code UUID@HOST}. An instance with the same host part has
 * replaced its predecessor, because a host runs one service per data directory. One with another
 * host part follows a reboot, or runs on a clone.
 */
final class InstanceNames {
  private InstanceNames() {}

  static String next(Path key) {
    String boot = kernelValue("random/boot_id") + inodeOf(key.toAbsolutePath().getParent());
    return "%s@%s/%08x".formatted(UUID.randomUUID(), kernelValue("hostname"), boot.hashCode());
  }

  /** Distinguishes a directory from its copy in a cloned container, which shares the boot ID. */
  private static Object inodeOf(Path directory) {
    try {
      return Files.readAttributes(directory, BasicFileAttributes.class).fileKey();
    } catch (IOException e) {
      return UUID.randomUUID();
    }
  }

  private static String kernelValue(String name) {
    try {
      return Files.readString(Path.of("/proc/sys/kernel", name)).strip();
    } catch (IOException e) {
      return UUID.randomUUID().toString(); // Without proof, the host counts as another one.
    }
  }

  static String host(String instance) {
    return instance.contains("@") ? instance.substring(instance.indexOf('@') + 1) : "";
  }

  static boolean areOnDifferentHosts(String one, String other) {
    return !one.equals(other) && !host(one).equals(host(other));
  }
}
