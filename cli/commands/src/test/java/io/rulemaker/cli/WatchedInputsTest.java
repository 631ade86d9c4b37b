package io.rulemaker.cli;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchedInputsTest {
  @TempDir Path directory;

  private static WatchedInputs watching(Path path) {
    WatchedInputs inputs = new WatchedInputs();
    inputs.add(path);
    assertFalse(inputs.haveChanged());
    return inputs;
  }

  @Test
  void detectsReplacementByFileOfTheSameSizeAndTime() throws IOException {
    Path file = Files.writeString(directory.resolve("p.drl"), "a");
    Path next = Files.writeString(directory.resolve("p.drl~"), "b");
    Files.setLastModifiedTime(next, Files.getLastModifiedTime(file));
    WatchedInputs inputs = watching(file);
    Files.move(next, file, ATOMIC_MOVE);
    assertTrue(inputs.haveChanged());
  }

  @Test
  void detectsCreationAndRemovalOfFileAndItsDirectory() throws IOException {
    Path file = directory.resolve("new/p.drl");
    WatchedInputs missing = watching(file);
    Files.createDirectory(file.getParent());
    Files.writeString(file, "a");
    assertTrue(missing.haveChanged());

    WatchedInputs present = watching(file);
    Files.delete(file);
    assertTrue(present.haveChanged());
  }

  @Test
  void detectsEditThroughSymbolicLinkInDirectory() throws IOException {
    Path target = Files.writeString(directory.resolve("target"), "a");
    Files.createSymbolicLink(directory.resolve("p.drl"), target);
    WatchedInputs inputs = watching(directory);
    Files.writeString(target, "longer");
    assertTrue(inputs.haveChanged());
  }

  @Test
  void detectsNewPolicyInDirectoryButNotSwapFilesOrReports() throws IOException {
    WatchedInputs inputs = watching(directory);
    Files.writeString(directory.resolve(".p.drl.swp"), "a");
    Files.writeString(directory.resolve("report.xml"), "a");
    assertFalse(inputs.haveChanged());
    Files.writeString(directory.resolve("p.drl"), "a");
    assertTrue(inputs.haveChanged());
  }
}
