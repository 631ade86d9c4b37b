package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies that earlier diagnostics are never overwritten. */
class EvidenceTest {
  @Test
  void neverReusesExistingDirectory(@TempDir Path directory) throws Exception {
    Path all = directory.resolve("all");
    assertEquals(all.resolve("stuck-1"), Evidence.nextUnusedPath(all, "stuck"));
    Files.createDirectories(all.resolve("stuck-1"));
    Files.createDirectories(all.resolve("stuck-2"));
    assertEquals(all.resolve("stuck-3"), Evidence.nextUnusedPath(all, "stuck"));
    assertEquals(all.resolve("lost-1"), Evidence.nextUnusedPath(all, "lost"));
  }
}
