package io.rulemaker.node.archive;

import io.rulemaker.common.DurableFile;
import io.rulemaker.common.DurableFile.Access;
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
 * Writes a {@code .tar.gz} archive that only its owner can read. The archive has a temporary name
 * until {@link #complete} is called; {@link #close} deletes an incomplete archive.
 */
public final class ArchiveWriter implements AutoCloseable {
  private final DurableFile durable;
  private final OutputStream out;
  private final TarArchiveOutputStream tar;

  /**
   * Starts a new archive.
   *
   * @throws java.nio.file.FileAlreadyExistsException if the file already exists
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

  /** Adds an entry with the given text. */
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

  /** Adds an entry with exactly {@code size} bytes from a stream. */
  void add(String name, long size, long changedMs, InputStream content) throws IOException {
    begin(name, size, changedMs);
    byte[] all = new byte[1 << 16];
    long left = size;
    while (left > 0) {
      int read = content.read(all, 0, (int) Math.min(all.length, left));
      if (read < 0) {
        throw new IOException("[" + name + "] was truncated while it was being read");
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

  /** Adds all files of another archive under the given directory. */
  public void addAll(String directory, Path archive) throws IOException {
    ArchiveReader.read(
        archive,
        (name, size, changedMs, content) -> add(directory + "/" + name, size, changedMs, content));
  }

  /** Finishes the archive and gives it its final name. */
  public void complete() throws IOException {
    tar.close();
    durable.commitNew();
  }

  @Override
  public void close() throws IOException {
    try {
      out.close(); // may throw if the disk is full
    } finally {
      durable.close();
    }
  }
}
