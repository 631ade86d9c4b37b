package io.rulemaker.harness.lab;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Checks whether this machine can run a lab. */
public final class LabRequirements {
  private static final List<String> PROGRAMS =
      List.of("ip", "unshare", "nsenter", "setsid", "flock", "mount", "bash", "kill");
  private static final List<String> PATH = List.of("/usr/sbin", "/usr/bin", "/sbin", "/bin");

  private LabRequirements() {}

  /** Returns a one-line reason why this machine cannot run a lab; empty if it can. */
  public static Optional<String> unmetRequirement() {
    if (!Files.isReadable(Path.of("/proc/filesystems"))) {
      return Optional.of("the lab needs Linux");
    }
    if (!isRoot()) {
      return Optional.of("the lab creates network namespaces: run it as root");
    }
    List<String> missing = PROGRAMS.stream().filter(program -> !has(program)).toList();
    if (!missing.isEmpty()) {
      return Optional.of(
          "the lab needs programs that are not installed: "
              + String.join(", ", missing)
              + " (packages iproute2, util-linux, bash, procps)");
    }
    return findClassPathProblem().or(LabRequirements::findNamespaceProblem);
  }

  private static Optional<String> findClassPathProblem() {
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      Path path = Path.of(entry).toAbsolutePath().normalize();
      for (String mount : List.of("/tmp", "/run")) {
        if (path.startsWith(mount)) {
          return Optional.of(
              "lab hosts mount their own %s and cannot see %s: move the checkout"
                  .formatted(mount, path));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns whether a program, given by name or absolute path, is installed on this machine. */
  public static boolean has(String program) {
    return PATH.stream().anyMatch(path -> Files.isExecutable(Path.of(path).resolve(program)));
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
   * Tries to create namespaces and returns the error, if any. Even root may be unable to create
   * namespaces inside a container.
   */
  private static Optional<String> findNamespaceProblem() {
    String script =
        "mount -t tmpfs tmpfs /mnt && mkdir /mnt/u /mnt/w /mnt/m"
            + " && mount -t overlay o -o lowerdir=/,upperdir=/mnt/u,workdir=/mnt/w /mnt/m"
            + " && ip link add lab0 type veth peer name lab1"
            + " && ip link add lab2 type bridge";
    try {
      LocalCommandRunner.Outcome probe =
          LocalCommandRunner.attempt(
              "unshare", "--mount", "--net", "--pid", "--fork", "sh", "-c", script);
      return probe.succeeded()
          ? Optional.empty()
          : Optional.of("this machine cannot run a lab: " + probe.lastLine());
    } catch (LabException e) {
      return Optional.of("this machine cannot run a lab: " + e.getMessage());
    }
  }
}
