package io.rulemaker.node.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.common.release.HostReleases;
import io.rulemaker.common.release.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleasePrunerTest {
  private static final HostReleases RELEASES = new HostReleases(new Release("2"), new Release("3"));

  @TempDir Path directory;
  private ReleasePruner pruner;
  private int attempts;

  @BeforeEach
  void install() throws IOException {
    Files.createDirectory(directory.resolve("2"));
    Files.createSymbolicLink(
        directory.resolve("newest"), Files.createDirectory(directory.resolve("3")));
    pruner = new ReleasePruner(directory, () -> attempts++);
  }

  private int attemptsIn(int ticks, boolean upgrading) throws IOException {
    attempts = 0;
    for (int i = 0; i < ticks; i++) {
      pruner.tick(RELEASES, upgrading);
    }
    return attempts;
  }

  @Test
  void startsNoProcessForTheRunningAndTheInstalledRelease() throws IOException {
    assertEquals(0, attemptsIn(600, false));
  }

  @Test
  void prunesRightAfterAnUpgradeAndThenOncePerMinute() throws IOException {
    attemptsIn(600, false);
    Files.createDirectory(directory.resolve("1"));

    assertEquals(0, attemptsIn(100, true));
    assertEquals(1, attemptsIn(2, false));
    attemptsIn(600, false);
    assertEquals(10, attemptsIn(600, false));
  }
}
