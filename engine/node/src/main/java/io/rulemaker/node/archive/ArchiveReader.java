package io.rulemaker.node.archive;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** Reads archives written by {@link ArchiveWriter}. */
public final class ArchiveReader {
  /** Matches a name that points outside the archive's directory or contains a control character. */
  private static final Pattern UNSAFE_NAME = Pattern.compile("^/|(^|/)\\.\\.(/|$)|\\p{Cc}");

  private ArchiveReader() {}

  /** A callback that receives the files of an archive. */
  @FunctionalInterface
  public interface EntryConsumer {
    /** Receives a file, whose content is readable only during this call. */
    void accept(String name, long size, long modifiedMs, InputStream content) throws IOException;
  }

  /** Passes each file of an archive to the callback, in archive order. */
  public static void read(Path archive, EntryConsumer files) throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(archive));
        TarArchiveInputStream tar = new TarArchiveInputStream(new GZIPInputStream(in))) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        if (UNSAFE_NAME.matcher(entry.getName()).find()) {
          throw new IOException("unsafe path '" + entry.getName().replaceAll("\\p{Cc}", "?") + "'");
        }
        if (entry.isFile()) {
          files.accept(entry.getName(), entry.getSize(), entry.getModTime().getTime(), tar);
        }
      }
    }
  }
}
