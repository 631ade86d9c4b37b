package io.rulemaker.common;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.common.DurableFile.Access;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableFileTest {
  private static final byte[] NEW = "new".getBytes(UTF_8);

  @TempDir Path directory;

  @Test
  void replacingPreservesPermissionsAndSymbolicLinks() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "old");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw----"));
    Path link = Files.createSymbolicLink(directory.resolve("link"), file);

    DurableFile.write(link, NEW, Access.PRESERVED);

    assertTrue(Files.isSymbolicLink(link));
    assertEquals("new", Files.readString(file));
    assertEquals("rw-rw----", mode(file));
  }

  @Test
  void privateWriteRestrictsPermissionsOfExistingFile() throws IOException {
    Path file = directory.resolve("file");
    DurableFile.create(file, NEW, Access.PUBLIC);
    assertEquals("rw-r--r--", mode(file));
    DurableFile.write(file, NEW, Access.PRIVATE);
    assertEquals("rw-------", mode(file));
  }

  @Test
  void failedOrAbandonedWritesChangeNothing() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "old");
    try (DurableFile abandoned = DurableFile.begin(file, Access.PRESERVED)) {
      abandoned.write(NEW);
    }
    assertThrows(
        FileAlreadyExistsException.class, () -> DurableFile.create(file, NEW, Access.PRIVATE));

    assertEquals("old", Files.readString(file));
    try (Stream<Path> files = Files.list(directory)) {
      assertEquals(List.of(file), files.toList());
    }
  }

  @Test
  void writesFilesOnNonDefaultFileSystem() throws IOException {
    try (FileSystem zip =
        FileSystems.newFileSystem(directory.resolve("a.zip"), Map.of("create", "true"))) {
      Path file = DurableFile.createDirectories(zip.getPath("/a/b")).resolve("file");
      DurableFile.create(file, "old".getBytes(UTF_8), Access.PRIVATE);
      DurableFile.write(file, NEW, Access.PRESERVED);
      assertEquals("new", Files.readString(file));
    }
  }

  private static String mode(Path file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }
}
