package io.rulemaker.node.https;

import io.rulemaker.common.DurableFile;
import io.rulemaker.common.DurableFile.Access;
import java.io.IOException;
import java.nio.charset.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Reads and writes files that only their owner may access. Exceptions have one-line messages
 * suitable for the operator.
 */
public final class SecretFile {

  private static final int LIMIT_BYTES = 1 << 20;

  private SecretFile() {}

  /** Reads a file; fails if it is accessible to other users. */
  public static String read(Path file) throws IOException {
    try {
      if (!PosixFilePermissions.toString(Files.getPosixFilePermissions(file)).endsWith("------")) {
        throw new IOException(
            "'" + file + "' is accessible to other users; run: chmod 600 " + file);
      }
      if (Files.size(file) > LIMIT_BYTES) {
        throw new IOException("'" + file + "' is larger than 1 MiB");
      }
      return Files.readString(file);
    } catch (NoSuchFileException e) {
      throw new IOException("'" + file + "' does not exist", e);
    } catch (AccessDeniedException e) {
      throw new IOException("'" + file + "' cannot be read: permission denied", e);
    } catch (MalformedInputException e) {
      throw new IOException("'" + file + "' is not a UTF-8 text file", e);
    }
  }

  /** Atomically writes a file with mode 0600. */
  public static void write(Path file, String text) throws IOException {
    Path target = file.toAbsolutePath();
    try {
      DurableFile.createDirectories(target.getParent());
      DurableFile.write(target, text.getBytes(StandardCharsets.UTF_8), Access.PRIVATE);
    } catch (IOException e) {
      throw new IOException("'" + file + "' cannot be written: " + e.getMessage(), e);
    }
  }
}
