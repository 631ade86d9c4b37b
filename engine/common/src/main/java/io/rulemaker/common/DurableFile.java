package io.rulemaker.common;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * Writes a file so that a crash or power failure leaves either its old or its new content.
 *
 * <p>The content goes to a temporary file in the same directory. {@link #commit} syncs that file,
 * renames it, and syncs the directory; {@link #close} discards whatever was not committed. A
 * replaced file keeps its owner and group, and symbolic links to it stay valid. This works on any
 * {@link java.nio.file.FileSystem}.
 */
public final class DurableFile implements AutoCloseable {
  private final Path file;
  private final Path temporary;

  /** The permissions of the written file. */
  public enum Access {
    /** Keeps the permissions of the replaced file. A new file gets the default for the umask. */
    PRESERVED(null),
    /** Mode 0600. */
    PRIVATE("rw-------"),
    /** Mode 0644. */
    PUBLIC("rw-r--r--");

    private final String mode;

    Access(String mode) {
      this.mode = mode;
    }
  }

  private DurableFile(Path file, Path temporary) {
    this.file = file;
    this.temporary = temporary;
  }

  /** Creates or replaces a file. The content is durable when this method returns. */
  public static void write(Path file, byte[] content, Access access) throws IOException {
    try (DurableFile durable = begin(file, access)) {
      durable.write(content).commit();
    }
  }

  /** Writes a private file through a temporary file of a fixed name, which a retry reuses. */
  public static void writePrivate(Path file, String temporaryName, byte[] content)
      throws IOException {
    createDirectories(file.getParent(), PrivateFiles.DIRECTORY_PERMISSIONS);
    try (DurableFile durable = begin(file, temporaryName, Access.PRIVATE)) {
      durable.write(content).commit();
    }
  }

  /** Creates a file durably; throws {@link FileAlreadyExistsException} if it exists. */
  public static void create(Path file, byte[] content, Access access) throws IOException {
    try (DurableFile durable = begin(file, access)) {
      durable.write(content).commitNew();
    }
  }

  /**
   * Starts to write a file, using a unique temporary name so that concurrent writers do not
   * conflict.
   */
  public static DurableFile begin(Path file, Access access) throws IOException {
    return begin(file, "." + UUID.randomUUID() + ".tmp", access);
  }

  /**
   * Starts to write a file in a directory with only one writer. Reusing the temporary name prevents
   * leftover files from accumulating after crashes.
   */
  public static DurableFile begin(Path file, String temporaryName, Access access)
      throws IOException {
    Path target = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
    DurableFile durable = new DurableFile(target, target.resolveSibling(temporaryName));
    Files.deleteIfExists(durable.temporary);
    try {
      durable.createTemporary(access);
    } catch (IOException e) {
      durable.close();
      throw e;
    }
    return durable;
  }

  private void createTemporary(Access access) throws IOException {
    boolean posix = file.getFileSystem().supportedFileAttributeViews().contains("posix");
    PosixFileAttributes old =
        posix && Files.exists(file) ? Files.readAttributes(file, PosixFileAttributes.class) : null;
    if (!posix || (old == null && access == Access.PRESERVED)) {
      Files.createFile(temporary);
      return;
    }
    // A secret must not be readable even briefly, so the file starts with mode 0600.
    Files.createFile(temporary, PrivateFiles.FILE);
    PosixFileAttributeView view =
        Files.getFileAttributeView(temporary, PosixFileAttributeView.class);
    if (old != null) {
      // Numeric IDs, because a lookup of the names would block while a directory client hangs.
      for (String id : List.of("unix:uid", "unix:gid")) {
        Object owner = Files.getAttribute(file, id);
        if (!owner.equals(Files.getAttribute(temporary, id))) {
          Files.setAttribute(temporary, id, owner);
        }
      }
    }
    Set<PosixFilePermission> permissions =
        access.mode == null ? old.permissions() : PosixFilePermissions.fromString(access.mode);
    view.setPermissions(permissions);
  }

  /** Returns the temporary file, to stream content into it or to validate it before the commit. */
  public Path temporary() {
    return temporary;
  }

  public DurableFile write(byte[] content) throws IOException {
    Files.write(temporary, content);
    return this;
  }

  /** Creates or replaces the file. */
  public void commit() throws IOException {
    sync(temporary);
    rename(temporary, file);
  }

  /**
   * Overwrites a file in place, which needs no free space. A crash can leave a mix of old and new
   * content, so the file must not be read until it has been {@linkplain #rename renamed}.
   */
  public static void overwrite(Path file, byte[] content) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      ByteBuffer remaining = ByteBuffer.wrap(content);
      while (remaining.hasRemaining()) {
        channel.write(remaining);
      }
      channel.force(true);
    }
  }

  /** Renames a file within its directory atomically and durably, replacing the target. */
  public static void rename(Path source, Path target) throws IOException {
    Files.move(source, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    sync(target.toAbsolutePath().getParent());
  }

  /** Creates the file; throws {@link FileAlreadyExistsException} if it exists. */
  public void commitNew() throws IOException {
    sync(temporary);
    Files.move(temporary, file);
    sync(file.getParent());
  }

  @Override
  public void close() throws IOException {
    Files.deleteIfExists(temporary);
  }

  /** Creates a directory and its missing parents, and syncs the new directory entries to disk. */
  public static Path createDirectories(Path directory, FileAttribute<?>... attributes)
      throws IOException {
    Path absolute = directory.toAbsolutePath();
    if (!Files.isDirectory(absolute)) {
      createDirectories(absolute.getParent(), attributes);
      Files.createDirectories(absolute, attributes);
      sync(absolute.getParent());
    }
    return directory;
  }

  private static void sync(Path path) throws IOException {
    // Only the default file system supports opening a directory to sync it.
    if (path.getFileSystem() == FileSystems.getDefault() || !Files.isDirectory(path)) {
      try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
        channel.force(true);
      }
    }
  }
}
