package io.rulemaker.common;

import io.rulemaker.common.DurableFile.Access;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.stream.Stream;

/** Writes the output of a command to a path that the user specified. */
public final class OutputFile {
  private static final int BUFFER_BYTES = 1 << 16;

  private OutputFile() {}

  /**
   * Writes a file atomically and durably. Targets that cannot be replaced are written in place:
   * pipes, devices such as {@code /dev/stdout}, and files in read-only directories.
   */
  public static void write(Path file, String text) throws IOException {
    write(file, Stream.of(text));
  }

  /** Like {@link #write(Path, String)}, but holds only one part of the text in memory at a time. */
  public static void write(Path file, Stream<String> parts) throws IOException {
    Path absolute = file.toAbsolutePath().normalize();
    boolean replaceable =
        Files.isRegularFile(absolute)
            && Files.isWritable(absolute)
            && Files.isWritable(absolute.getParent())
            && !absolute.toString().matches("/dev/(std.*|fd/.*)|/proc/.*");
    if (replaceable || !Files.exists(absolute)) {
      try (DurableFile durable = DurableFile.begin(file, Access.PRESERVED)) {
        writeInPlace(durable.temporary(), parts);
        durable.commit();
      }
    } else {
      writeInPlace(file, parts);
    }
  }

  private static void writeInPlace(Path file, Stream<String> parts) throws IOException {
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file), BUFFER_BYTES)) {
      for (Iterator<String> each = parts.iterator(); each.hasNext(); ) {
        out.write(each.next().getBytes(StandardCharsets.UTF_8));
      }
    }
  }
}
