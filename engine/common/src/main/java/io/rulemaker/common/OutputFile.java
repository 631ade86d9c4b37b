package io.rulemaker.common;

import io.rulemaker.common.DurableFile.Access;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes the output of a command to a path that the user specified. */
public final class OutputFile {
  private OutputFile() {}

  /**
   * Writes a file atomically and durably. Targets that cannot be replaced are written in place:
   * pipes, devices such as {@code /dev/stdout}, and files in read-only directories.
   */
  public static void write(Path file, String text) throws IOException {
    Path absolute = file.toAbsolutePath().normalize();
    boolean replaceable =
        Files.isRegularFile(absolute)
            && Files.isWritable(absolute)
            && Files.isWritable(absolute.getParent())
            && !absolute.toString().matches("/dev/(std.*|fd/.*)|/proc/.*");
    if (replaceable || !Files.exists(absolute)) {
      DurableFile.write(file, text.getBytes(StandardCharsets.UTF_8), Access.PRESERVED);
    } else {
      Files.writeString(file, text);
    }
  }
}
