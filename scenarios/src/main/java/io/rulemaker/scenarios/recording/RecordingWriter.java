package io.rulemaker.scenarios.recording;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.common.PrivateFiles;
import io.rulemaker.controller.Recording;
import io.rulemaker.transport.Envelope;
import io.rulemaker.transport.WireFormat;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.zip.GZIPOutputStream;

/**
 * Writes a recording as JSON lines, gzip-compressed if the file name ends in {@code .gz}. The file
 * is readable only by its owner, because it contains the configuration. Thread-safe.
 */
public final class RecordingWriter implements AutoCloseable {
  private static final int BUFFER_BYTES = 1 << 16;

  private final WireFormat wire = new WireFormat();
  private final OutputStream out;
  private long number;
  private boolean closed;

  /**
   * Creates a recording file and writes its header.
   *
   * @throws IOException if the file already exists or cannot be written
   */
  public RecordingWriter(Path file, RecordingHeader header) throws IOException {
    FileChannel channel =
        FileChannel.open(
            file,
            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
            PrivateFiles.FILE);
    OutputStream plain = Channels.newOutputStream(channel);
    // Use sync flush, so that data already written survives if the recorder is killed.
    this.out =
        file.toString().endsWith(".gz") ? new GZIPOutputStream(plain, BUFFER_BYTES, true) : plain;
    line(new ObjectMapper().writeValueAsBytes(header));
    out.flush();
  }

  /** Writes entries received from a leader and flushes them to the file. */
  public synchronized void write(String leader, List<Recording> lines) throws IOException {
    if (closed || lines.isEmpty()) {
      return; // The operator may stop recording while a response is in flight.
    }
    for (Recording each : lines) {
      line(wire.write(new Envelope(leader, ++number, each)));
    }
    out.flush();
  }

  private void line(byte[] json) throws IOException {
    out.write(json);
    out.write('\n');
  }

  @Override
  public synchronized void close() throws IOException {
    if (!closed) {
      closed = true;
      out.close();
    }
  }
}
