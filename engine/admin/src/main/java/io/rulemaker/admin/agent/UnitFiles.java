package io.rulemaker.admin.agent;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The unit files of systemd in some directories. */
@NullMarked
record UnitFiles(List<Path> directories) {
  /** The search path of the system manager, including the units that it generates. */
  static final UnitFiles STANDARD =
      new UnitFiles(
          Stream.of(
                  "/etc/systemd/system",
                  "/etc/systemd/system.attached",
                  "/run/systemd/system",
                  "/run/systemd/system.attached",
                  "/run/systemd/transient",
                  "/run/systemd/generator.early",
                  "/run/systemd/generator",
                  "/run/systemd/generator.late",
                  "/usr/local/lib/systemd/system",
                  "/usr/lib/systemd/system",
                  "/lib/systemd/system")
              .map(Path::of)
              .toList());

  /** Returns whether a unit or its template exists. The suffix {@code .service} is optional. */
  boolean has(String name) {
    return Stream.of(name, name + ".service")
        .flatMap(unit -> Stream.of(unit, unit.replaceFirst("@.*(\\.\\w+)$", "@$1")))
        .flatMap(file -> directories.stream().map(directory -> directory.resolve(file)))
        .anyMatch(file -> Files.exists(file, LinkOption.NOFOLLOW_LINKS));
  }
}
