package io.rulemaker.node.archive;

import com.google.common.io.ByteStreams;
import io.rulemaker.common.DurableFile;
import io.rulemaker.common.DurableFile.Access;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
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

  /** Starts a new archive; fails if the file already exists. */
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

  public void add(String name, String text) throws IOException {
    byte[] content = text.getBytes(StandardCharsets.UTF_8);
    add(name, content.length, System.currentTimeMillis(), new ByteArrayInputStream(content));
  }

  public void add(String name, Path file) throws IOException {
    try (InputStream content = Files.newInputStream(file)) {
      add(name, Files.size(file), Files.getLastModifiedTime(file).toMillis(), content);
    }
  }

  /** Adds an entry with exactly {@code size} bytes from a stream. */
  void add(String name, long size, long modifiedMs, InputStream content) throws IOException {
    TarArchiveEntry entry = new TarArchiveEntry(name);
    entry.setSize(size);
    entry.setMode(0600);
    entry.setModTime(modifiedMs);
    tar.putArchiveEntry(entry);
    if (ByteStreams.limit(content, size).transferTo(tar) < size) {
      throw new IOException("'" + name + "' was truncated while it was being read");
    }
    tar.closeArchiveEntry();
  }

  /** Adds all files of another archive under the given directory. */
  public void addAll(String directory, Path archive) throws IOException {
    ArchiveReader.read(
        archive,
        (name, size, modifiedMs, content) ->
            add(directory + "/" + name, size, modifiedMs, content));
  }

  public void complete() throws IOException {
    tar.close();
    durable.commitNew();
  }

  @Override
  public void close() throws IOException {
    try (durable) {
      out.close(); // This may throw if the disk is full.
    }
  }
}
