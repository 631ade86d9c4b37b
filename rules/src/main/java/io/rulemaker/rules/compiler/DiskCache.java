package io.rulemaker.rules.compiler;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Keeps artifacts in a directory, so that later processes of the same build need not compile them
 * again. The cache is only an optimization: a damaged entry is compiled again, and a directory that
 * is unusable or that other users can modify is ignored.
 */
public final class DiskCache extends CachingCompiler {
  private static final int MAX_ENTRIES = 2000;
  private static final String SUFFIX = ".policy";

  private static final int WRITABLE_BY_OTHERS = 0b000_010_010;
  private static final int STICKY = 0b1_000_000_000;

  private final Path directory;

  /** Creates a cache. The directory is created on first use, accessible only to its owner. */
  public DiskCache(Path directory, PolicyCompiler compiler) {
    super(compiler);
    this.directory = directory;
  }

  @Override
  Optional<PolicyArtifact> find(String text) {
    try {
      byte[] entry = Files.readAllBytes(entry(text));
      if (entry.length < Long.BYTES) {
        return Optional.empty();
      }
      byte[] content = Arrays.copyOfRange(entry, Long.BYTES, entry.length);
      return ByteBuffer.wrap(entry).getLong() == checksum(content)
          ? Optional.of(PolicyArtifact.fromBytes(content))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  @Override
  void store(String text, PolicyArtifact artifact) {
    byte[] content = artifact.toBytes();
    ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES + content.length);
    bytes.putLong(checksum(content)).put(content);
    try {
      Files.createDirectories(
          directory,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      Path entry = entry(text);
      Path partial = Files.createTempFile(entry.getParent(), "partial", SUFFIX);
      Files.move(Files.write(partial, bytes.array()), entry, StandardCopyOption.ATOMIC_MOVE);
      removeOldest();
    } catch (IOException e) {
      // Ignored: the policy is simply compiled again next time.
    }
  }

  /** Returns the file for a text; throws if the directory is missing or cannot be trusted. */
  private Path entry(String text) throws IOException {
    Path real = directory.toRealPath();
    for (Path each = real; each != null; each = each.getParent()) {
      int mode = (int) Files.getAttribute(each, "unix:mode");
      // In a sticky parent such as /tmp, other users cannot replace the directory.
      boolean shared =
          (mode & WRITABLE_BY_OTHERS) != 0 && (each.equals(real) || (mode & STICKY) == 0);
      // The node service runs as root, and must not wait for the name service.
      boolean trusted =
          (int) Files.getAttribute(each, "unix:uid") == 0
              || Files.getOwner(each).getName().equals(System.getProperty("user.name"));
      if (shared || !trusted) {
        throw new IOException("Other users can modify " + each);
      }
    }
    return real.resolve(Fingerprints.of(Fingerprints.ofBuild() + text) + SUFFIX);
  }

  private void removeOldest() throws IOException {
    List<Path> entries;
    try (Stream<Path> files = Files.list(directory)) {
      entries = files.filter(file -> file.toString().endsWith(SUFFIX)).toList();
    }
    if (entries.size() > MAX_ENTRIES) {
      Comparator<Path> byAge = Comparator.comparingLong(file -> file.toFile().lastModified());
      for (Path old : entries.stream().sorted(byAge).limit(entries.size() / 2).toList()) {
        Files.deleteIfExists(old);
      }
    }
  }

  private static long checksum(byte[] content) {
    CRC32 checksum = new CRC32();
    checksum.update(content);
    return checksum.getValue();
  }
}
