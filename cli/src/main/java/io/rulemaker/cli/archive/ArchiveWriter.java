package io.rulemaker.cli.archive;

import io.rulemaker.transport.DurableFile;
import io.rulemaker.transport.DurableFile.Access;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * Writes a {@code .tar.gz} that only its owner may read. It has its name when it is {@link
 * #complete}; until then it has a temporary name, and {@link #close} removes it.
 */
public final class ArchiveWriter implements AutoCloseable {
  private final DurableFile durable;
  private final OutputStream out;
  private final TarArchiveOutputStream tar;

  /**
   * Begins.
   *
   * @throws java.nio.file.FileAlreadyExistsException if there is such a file
   */
  public ArchiveWriter(Path file) throws IOException {
    if (Files.exists(file)) {
      throw new FileAlreadyExistsException(file.toString());
    }
    durable = DurableFile.begin(file, Access.PRIVATE);
    out = new BufferedOutputStream(Files.newOutputStream(durable.temporary()));
    tar = new TarArchiveOutputStream(new GZIPOutputStream(out), StandardCharsets.UTF_8.name());
    tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
  }

  /** Adds a text. */
  public void add(String name, String text) throws IOException {
    byte[] content = text.getBytes(StandardCharsets.UTF_8);
    begin(name, content.length, System.currentTimeMillis());
    tar.write(content);
    tar.closeArchiveEntry();
  }

  /** Adds a file. */
  public void add(String name, Path file) throws IOException {
    try (InputStream content = Files.newInputStream(file)) {
      add(name, Files.size(file), Files.getLastModifiedTime(file).toMillis(), content);
    }
  }

  /** Adds what a stream holds, up to a size that is known. */
  void add(String name, long size, long changedMs, InputStream content) throws IOException {
    begin(name, size, changedMs);
    byte[] all = new byte[1 << 16];
    long left = size;
    while (left > 0) {
      int read = content.read(all, 0, (int) Math.min(all.length, left));
      if (read < 0) {
        throw new IOException("[" + name + "] became shorter while it was read");
      }
      tar.write(all, 0, read);
      left -= read;
    }
    tar.closeArchiveEntry();
  }

  private void begin(String name, long size, long changedMs) throws IOException {
    TarArchiveEntry entry = new TarArchiveEntry(name);
    entry.setSize(size);
    entry.setMode(0600);
    entry.setModTime(changedMs);
    tar.putArchiveEntry(entry);
  }

  /** Adds all that another archive holds, below a folder. */
  public void addAll(String folder, Path archive) throws IOException {
    ArchiveReader.read(
        archive,
        (name, size, changedMs, content) -> add(folder + "/" + name, size, changedMs, content));
  }

  /** Ends it: all is in it. */
  public void complete() throws IOException {
    tar.close();
    durable.commitNew();
  }

  @Override
  public void close() throws IOException {
    try {
      out.close(); // a full disk refuses the rest
    } finally {
      durable.close();
    }
  }
}
