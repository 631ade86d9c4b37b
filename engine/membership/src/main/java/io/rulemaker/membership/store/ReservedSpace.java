package io.rulemaker.membership.store;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Disk space that is allocated in advance, so that a member with a full disk can still vote and
 * store configuration changes.
 *
 * <p>A reserve file is overwritten in place, and is renamed only once its content is durable. A
 * torn write therefore never has the name of a version. Two files suffice for any number of writes,
 * because the one that holds the previous version can be reused.
 */
final class ReservedSpace {
  private static final List<String> FILES = List.of("reserve-0", "reserve-1");

  /** The space, in bytes, that lets even a small configuration grow while the disk is full. */
  private static final int MARGIN_BYTES = 16 << 10;

  private final StoreDirectory directory;

  ReservedSpace(StoreDirectory directory) {
    this.directory = directory;
  }

  /** Allocates the files that are missing, or that leave a version of this size too little room. */
  void allocate(int versionBytes) {
    try {
      for (String file : FILES) {
        if (directory.size(file) < versionBytes + versionBytes / 2 + MARGIN_BYTES) {
          directory.write(file, new byte[2 * (versionBytes + MARGIN_BYTES)]);
        }
      }
    } catch (IOException e) {
      return; // The version itself is stored, and the next one repeats the allocation.
    }
  }

  /**
   * Writes a version without allocating space, by reusing the largest file that is not needed.
   *
   * @param obsolete the versions that may be overwritten
   * @return false if no file is large enough
   */
  boolean write(String name, byte[] content, List<String> obsolete) throws IOException {
    List<String> reusable = new ArrayList<>(FILES);
    reusable.addAll(obsolete);
    String file = FILES.get(0);
    long size = 0;
    for (String candidate : reusable) {
      long candidateSize = directory.size(candidate);
      if (candidateSize > size) {
        file = candidate;
        size = candidateSize;
      }
    }
    if (size < content.length) {
      return false;
    }
    if (!FILES.contains(file)) {
      directory.rename(file, FILES.get(0));
      file = FILES.get(0);
    }
    // Truncating the file would release its space.
    directory.overwrite(file, DocumentFile.pad(content, Math.toIntExact(size)));
    directory.rename(file, name);
    return true;
  }
}
