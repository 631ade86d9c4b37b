package io.rulemaker.scenarios.recording;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.common.IoErrors;
import io.rulemaker.controller.Recording;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.transport.Envelope;
import io.rulemaker.transport.WireFormat;
import io.rulemaker.transport.WireFormat.WireException;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;

/**
 * Reads a plain or gzip-compressed recording line by line. An incomplete last line, left by a
 * recorder that was killed or is still running, is skipped with a notice.
 */
public final class RecordingReader implements AutoCloseable {
  private static final int GZIP_MAGIC = 0x1f8b;
  private static final int HEADER_LIMIT_BYTES = 4_096;

  private final Path file;
  private final InputStream in;
  private final Consumer<String> notices;
  private final WireFormat wire = new WireFormat();
  private final RecordingHeader header;
  private long lines;
  private boolean atEnd;

  /**
   * Opens a recording.
   *
   * @param notices receives non-fatal notices, one line each
   * @throws ScenarioException if the file is not a recording that this version can read
   */
  public RecordingReader(Path file, Consumer<String> notices) throws ScenarioException {
    this.file = file;
    this.notices = notices;
    try {
      this.in = open(file);
    } catch (NoSuchFileException e) {
      throw new ScenarioException(file + ": no such file", e);
    } catch (IOException e) {
      throw new ScenarioException(file + ": cannot read: " + IoErrors.reason(e), e);
    }
    try {
      this.header = readHeader();
    } catch (ScenarioException e) {
      try {
        in.close();
      } catch (IOException suppressed) {
        e.addSuppressed(suppressed);
      }
      throw e;
    }
  }

  /** Returns whether a file looks like a recording; false if it cannot be read. */
  public static boolean isRecording(Path file) {
    try (InputStream in = open(file)) {
      String start = new String(in.readNBytes(HEADER_LIMIT_BYTES), StandardCharsets.UTF_8);
      return start.lines().findFirst().orElse("").contains(RecordingHeader.FORMAT);
    } catch (IOException e) {
      return false; // The caller reports the error when it reads the file.
    }
  }

  private static InputStream open(Path file) throws IOException {
    BufferedInputStream in = new BufferedInputStream(Files.newInputStream(file), 1 << 16);
    try {
      in.mark(2);
      int magic = in.read() << 8 | in.read();
      in.reset();
      return magic == GZIP_MAGIC ? new BufferedInputStream(new GZIPInputStream(in)) : in;
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  public RecordingHeader header() {
    return header;
  }

  private RecordingHeader readHeader() throws ScenarioException {
    byte[] line = nextLine();
    RecordingHeader read;
    try {
      read = line == null ? null : new ObjectMapper().readValue(line, RecordingHeader.class);
    } catch (IOException e) {
      throw notARecording(e);
    }
    if (read == null || !RecordingHeader.FORMAT.equals(read.format())) {
      throw notARecording(null);
    }
    if (read.schema() < 1 || read.schema() > RecordingHeader.SCHEMA) {
      String problem =
          "unsupported recording schema %s: expected 1 to %s; replay it with the version that"
              + " wrote it (%s)";
      throw new ScenarioException(
          place() + ": " + problem.formatted(read.schema(), RecordingHeader.SCHEMA, read.by()),
          null);
    }
    return read;
  }

  private ScenarioException notARecording(Exception cause) {
    return new ScenarioException(
        file + ":1: not a recording; expected a file written by 'rulemaker record'", cause);
  }

  /** Returns an exception that reports the most recently read line as corrupt. */
  ScenarioException corrupt(String problem, Throwable cause) {
    return new ScenarioException(place() + ": corrupt recording: " + problem, cause);
  }

  /**
   * Returns the next entry, or null at the end of the recording.
   *
   * @throws ScenarioException if the entry is corrupt
   */
  public Recording next() throws ScenarioException {
    byte[] line;
    while ((line = nextLine()) != null) {
      try {
        Optional<Envelope> envelope = wire.read(line);
        if (envelope.isPresent() && envelope.get().message() instanceof Recording recording) {
          return recording;
        }
        notices.accept(place() + ": skipped an entry written by a newer version");
      } catch (WireException e) {
        throw corrupt(e.getMessage(), e);
      }
    }
    return null;
  }

  /** Returns the position of the most recently read line, as {@code file:line}. */
  private String place() {
    return file + ":" + lines;
  }

  /** Returns the next complete line without its terminator, or null if there is none. */
  private byte[] nextLine() throws ScenarioException {
    if (atEnd) {
      return null;
    }
    lines++;
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    try {
      int next;
      while ((next = in.read()) >= 0) {
        if (next == '\n') {
          return line.toByteArray();
        }
        line.write(next);
      }
    } catch (EOFException e) {
      atEnd = true;
      notices.accept(file + ": truncated: the recorder was killed or is still running");
      return null;
    } catch (IOException e) {
      throw corrupt(e.getMessage(), e);
    }
    atEnd = true;
    if (line.size() > 0) {
      notices.accept(place() + ": skipped a truncated line");
    }
    return null;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
