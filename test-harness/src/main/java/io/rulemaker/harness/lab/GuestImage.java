package io.rulemaker.harness.lab;

import io.rulemaker.fixtures.ImageScripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds the root image for User-Mode Linux guests: Debian with Rulemaker installed. */
public final class GuestImage {
  /** The directory to which {@code ./package} writes the packages, relative to the checkout. */
  public static final String DEFAULT_PACKAGES = "target/packages";

  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  /** How much of the output to report. The last line of dpkg names only the failed package. */
  private static final int ERROR_LINES = 20;

  private static final List<String> PROGRAMS =
      List.of("linux.uml", "mmdebstrap", "mke2fs", "systemctl", "ssh", "socat");

  private GuestImage() {}

  /** Returns a one-line reason why this machine cannot run guests; empty if it can. */
  public static Optional<String> unmetRequirement() {
    List<String> missing = PROGRAMS.stream().filter(name -> !LabRequirements.has(name)).toList();
    if (missing.isEmpty()) {
      return LabRequirements.unmetRequirement();
    }
    return Optional.of(
        "guest kernels need programs that are not installed: "
            + String.join(", ", missing)
            + " (Debian packages user-mode-linux, mmdebstrap, e2fsprogs, systemd, openssh-client,"
            + " socat)");
  }

  /**
   * Returns the image for a set of packages, from the cache if it was built before. The first build
   * downloads Debian from the apt sources of this machine.
   *
   * @param packages the directory with the {@code .deb} files that {@code ./package} built
   * @throws LabException if there are no packages, or the build fails
   */
  public static Path build(Path packages) throws LabException {
    return runBuildScript("guest/build-image", "the guest image", debs(packages));
  }

  /** Runs a script with the cache directory and the arguments, and returns the path it prints. */
  static Path runBuildScript(String name, String product, List<String> arguments)
      throws LabException {
    try {
      Path script = Files.createTempFile("build-image", "");
      try {
        Files.writeString(script, ImageScripts.read(GuestImage.class, name));
        List<String> command =
            new ArrayList<>(List.of("bash", script + "", ImageScripts.CACHE + ""));
        command.addAll(arguments);
        LocalCommandRunner.Outcome outcome = LocalCommandRunner.attempt(command, TIMEOUT);
        if (!outcome.succeeded()) {
          List<String> lines = outcome.errors().lines().toList();
          List<String> last = lines.subList(Math.max(0, lines.size() - ERROR_LINES), lines.size());
          throw new LabException("cannot build " + product + ":\n" + String.join("\n", last));
        }
        return Path.of(outcome.output().strip());
      } finally {
        Files.delete(script);
      }
    } catch (IOException e) {
      throw new LabException("cannot build " + product + ": " + e.getMessage(), e);
    }
  }

  private static List<String> debs(Path packages) throws LabException {
    List<String> debs =
        LabFiles.list(packages.toAbsolutePath()).stream()
            .map(Path::toString)
            .filter(name -> name.endsWith(".deb"))
            .toList();
    if (debs.isEmpty()) {
      throw LabException.objectNotFound("no .deb files in '" + packages + "': run ./package first");
    }
    return debs;
  }
}
