package io.rulemaker.node.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArchiveWriterTest {
  @TempDir Path directory;

  private List<String> fileNames() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }

  private void write(boolean fails) throws IOException {
    try (ArchiveWriter out = new ArchiveWriter(directory.resolve("report.tar.gz"))) {
      out.add("log", 3, 0, new ByteArrayInputStream(new byte[] {1, 2, 3}));
      if (fails) {
        throw new IOException("the disk is full");
      }
      out.complete();
    }
  }

  @Test
  void deletesIncompleteArchive() throws IOException {
    assertThrows(IOException.class, () -> write(true));
    assertEquals(List.of(), fileNames());
  }

  @Test
  void refusesToOverwriteCompletedArchive() throws IOException {
    write(false);
    assertThrows(FileAlreadyExistsException.class, () -> write(false));
    assertEquals(List.of("report.tar.gz"), fileNames());
  }
}
