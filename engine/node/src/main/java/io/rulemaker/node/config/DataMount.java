package io.rulemaker.node.config;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Checks that the data directory is available. A member that started before it was mounted would
 * begin without a configuration, and later store that state over the real one.
 *
 * @param fstab the table of the file systems that the host mounts at boot
 * @param mounts the table of the mounted file systems
 */
public record DataMount(Path fstab, Path mounts) {
  public static final DataMount LOCAL =
      new DataMount(Path.of("/etc/fstab"), Path.of("/proc/self/mounts"));

  /** Returns why a data directory cannot be used yet; empty if it can. */
  public Optional<String> obstacle(Path directory) {
    Path data = directory.toAbsolutePath();
    Path existing = data;
    while (!Files.exists(existing)) {
      existing = existing.getParent();
    }
    if (!existing.equals(data) && !(Files.isDirectory(existing) && Files.isWritable(existing))) {
      return Optional.of("the data directory '" + data + "' does not exist and cannot be created");
    }
    try {
      Path real = existing.toRealPath().resolve(existing.relativize(data));
      List<String> mounted = mountPoints(mounts);
      return mountPoints(fstab).stream()
          .filter(point -> (real + "/").startsWith(point + "/") && !mounted.contains(point))
          .findFirst()
          .map(point -> "'" + point + "', which holds the data directory, is not mounted");
    } catch (IOException e) {
      return Optional.empty(); // A container has no fstab.
    }
  }

  private static List<String> mountPoints(Path table) throws IOException {
    return new String(Files.readAllBytes(table), StandardCharsets.UTF_8)
        .lines()
        .map(line -> line.strip().split("\\s+"))
        .filter(
            fields ->
                fields.length > 3 && !fields[0].startsWith("#") && !fields[3].contains("noauto"))
        .map(fields -> fields[1].replace("\\040", " ").replaceFirst("(?<=.)/+$", ""))
        .toList();
  }
}
