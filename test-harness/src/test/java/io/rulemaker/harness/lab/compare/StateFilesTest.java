package io.rulemaker.harness.lab.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.harness.lab.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the scale benchmark observes that an operation is complete. */
class StateFilesTest {
  @Test
  void completesWhenEachResourceRunsOnExactlyOneHost(@TempDir Path one, @TempDir Path other)
      throws IOException, LabException {
    StateFiles files = new StateFiles(List.of(one, other));
    Set<String> expected = Set.of(StateFiles.name("a"), StateFiles.name("b"));

    start(one, "a", 1000);
    assertEquals(Optional.empty(), files.completedAt(expected));
    Path duplicate = start(other, "a", 2000);
    assertEquals(Optional.empty(), files.completedAt(expected));
    start(other, "b", 3000);
    assertEquals(Optional.empty(), files.completedAt(expected));
    Files.delete(duplicate);
    assertEquals(Optional.of(3000L), files.completedAt(expected));
  }

  private static Path start(Path host, String resource, long atMs) throws IOException {
    Path file = Files.createFile(host.resolve(StateFiles.name(resource)));
    return Files.setLastModifiedTime(file, FileTime.fromMillis(atMs));
  }
}
