package io.rulemaker.harness.lab;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks whether this machine can run a lab. */
public final class LabRequirements {
  private static final List<String> PROGRAMS =
      List.of("ip", "unshare", "nsenter", "setsid", "flock", "mount", "bash");
  private static final List<Path> SEARCH_DIRECTORIES =
      List.of("/usr/sbin", "/usr/bin", "/sbin", "/bin").stream().map(Path::of).toList();

  private static final List<Path> PRIVATE = List.of("/tmp", "/run").stream().map(Path::of).toList();

  private LabRequirements() {}

  /** Returns a one-line reason why this machine cannot run a lab; empty if it can. */
  public static Optional<String> whyNot() {
    List<String> missing = new ArrayList<>();
    if (!Files.isReadable(Path.of("/proc/filesystems"))) {
      return Optional.of("the lab needs Linux");
    }
    if (!isRoot()) {
      return Optional.of("the lab creates network namespaces: run it as root");
    }
    for (String program : PROGRAMS) {
      if (!has(program)) {
        missing.add(program);
      }
    }
    if (!missing.isEmpty()) {
      return Optional.of(
          "the lab needs programs that are not installed: "
              + String.join(", ", missing)
              + " (packages iproute2, util-linux, bash)");
    }
    return findClassPathProblem().or(LabRequirements::findNamespaceProblem);
  }

  /**
   * Returns an error if the class path includes a directory under {@code /tmp} or {@code /run},
   * which hosts cannot see because they mount their own.
   */
  private static Optional<String> findClassPathProblem() {
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      Path place = Path.of(entry).toAbsolutePath().normalize();
      for (Path own : PRIVATE) {
        if (place.startsWith(own)) {
          return Optional.of(
              String.format(
                  "lab hosts cannot access [%s] because they have private mounts at"
                      + " %s; move the checkout elsewhere",
                  place, own));
        }
      }
    }
    return Optional.empty();
  }

  /** Whether a program is installed on this machine. */
  public static boolean has(String program) {
    return SEARCH_DIRECTORIES.stream()
        .anyMatch(place -> Files.isExecutable(place.resolve(program)));
  }

  private static boolean isRoot() {
    try {
      return Files.readAllLines(Path.of("/proc/self/status")).stream()
          .anyMatch(line -> line.matches("Uid:\\s+\\d+\\s+0\\s.*"));
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Returns an error if namespaces cannot be created. Root in a container may lack the privilege,
   * and the only way to find out is to try.
   */
  private static Optional<String> findNamespaceProblem() {
    try {
      LocalCommandRunner.Outcome probe =
          LocalCommandRunner.attempt(
              "unshare",
              "--mount",
              "--net",
              "--pid",
              "--fork",
              "sh",
              "-c",
              "mount -t tmpfs tmpfs /mnt && mkdir /mnt/u /mnt/w /mnt/m"
                  + " && mount -t overlay o -o lowerdir=/,upperdir=/mnt/u,workdir=/mnt/w /mnt/m"
                  + " && ip link add lab0 type veth peer name lab1"
                  + " && ip link add lab2 type bridge");
      return probe.succeeded()
          ? Optional.empty()
          : Optional.of("this machine cannot run a lab: " + probe.lastLine());
    } catch (LabException e) {
      return Optional.of("this machine cannot run a lab: " + e.getMessage());
    }
  }
}
