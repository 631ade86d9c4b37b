package io.rulemaker.common.release;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rulemaker.common.DurableFile;
import io.rulemaker.common.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A file that names the release with which a packaged service starts. Without it, the service
 * starts with the newest one. The package's scripts {@code select-release} and {@code
 * manage-releases} read it.
 */
public record ReleasePin(Path file) {
  public static final ReleasePin NODE = new ReleasePin(Path.of("/var/lib/rulemaker/release"));
  public static final ReleasePin WITNESS =
      new ReleasePin(Path.of("/var/lib/rulemaker-witness/release"));

  /** The directory that has a subdirectory for each release. */
  public static final Path RELEASES = Path.of("/usr/lib/rulemaker/releases");

  /** The launcher of the newest release. */
  public static final Path NEWEST_LAUNCHER = RELEASES.resolve("newest/rulemaker");

  /** Returns the launcher of this process, unless it runs from a checkout. */
  public static Optional<Path> ownLauncher() {
    return Optional.ofNullable(System.getProperty("rulemaker.release-launcher")).map(Path::of);
  }

  private static Optional<Release> ownRelease() {
    return ownLauncher()
        .filter(launcher -> launcher.startsWith(RELEASES))
        .map(launcher -> new Release(RELEASES.relativize(launcher).getName(0).toString()));
  }

  /** Returns the releases of this process. Only a package can have a second one. */
  public static HostReleases releases() throws IOException {
    Release own = ownRelease().orElse(null);
    if (own == null) {
      Release version = new Release(Version.number());
      return new HostReleases(version, version);
    }
    return new HostReleases(
        own, new Release(Files.readSymbolicLink(RELEASES.resolve("newest")).toString()));
  }

  /** Makes later starts use the release of this process, if it is that of a package. */
  public void keepOwnRelease() throws IOException {
    String line = ownRelease().map(own -> own + "\n").orElse(null);
    if (line != null && !(Files.exists(file) && Files.readString(file).equals(line))) {
      DurableFile.write(file, line.getBytes(UTF_8), DurableFile.Access.PUBLIC);
    }
  }

  /** Makes the next start use the newest release. Returns false if it already would. */
  public boolean remove() throws IOException {
    return Files.deleteIfExists(file);
  }
}
