package io.rulemaker.node.upgrade;

import io.rulemaker.common.release.HostReleases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Removes the releases that were still in use when the service started. The command that begins an
 * upgrade is one such user: it runs from the old release until the upgrade has ended.
 */
@NullMarked
final class ReleasePruner {
  private static final int MIN_INTERVAL_TICKS = 2;
  private static final int MAX_INTERVAL_TICKS = 60;

  /** Removes the releases that nothing uses, and keeps the others. */
  interface Prune {
    void run() throws IOException;
  }

  private final Path directory;
  private final Prune prune;
  private int intervalTicks = MIN_INTERVAL_TICKS;
  private int idleTicks;

  /** Creates a pruner for the directory that contains the releases. */
  ReleasePruner(Path directory, Prune prune) {
    this.directory = directory;
    this.prune = prune;
  }

  /** Call once per second. Tries less and less often while a process keeps an old release. */
  void tick(HostReleases releases, boolean upgrading) throws IOException {
    if (upgrading) {
      intervalTicks = MIN_INTERVAL_TICKS;
      idleTicks = 0;
    } else if (++idleTicks >= intervalTicks) {
      idleTicks = 0;
      intervalTicks = Math.min(2 * intervalTicks, MAX_INTERVAL_TICKS);
      if (Files.isDirectory(directory) && hasOtherThan(releases)) {
        prune.run();
      }
    }
  }

  private boolean hasOtherThan(HostReleases releases) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries
          .filter(entry -> Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS))
          .map(entry -> directory.relativize(entry).toString())
          .anyMatch(
              name ->
                  !name.equals(releases.running().name())
                      && !name.equals(releases.installed().name()));
    }
  }
}
