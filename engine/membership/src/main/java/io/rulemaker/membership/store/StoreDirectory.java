package io.rulemaker.membership.store;

import java.io.IOException;
import java.util.List;

/**
 * The directory that holds the files of a {@link FileConfigurationStore}: on a real disk in the
 * node service, in memory in the simulator. {@code toString} returns its path, for messages.
 */
public interface StoreDirectory {
  /** Returns the file names in any order; empty if the directory does not exist yet. */
  List<String> list() throws IOException;

  byte[] read(String name) throws IOException;

  /** Returns the size of a file in bytes; 0 if it does not exist. */
  long size(String name) throws IOException;

  /**
   * Writes a file atomically and durably: after a power loss it is either complete or absent, and
   * it is complete once this method has returned. Creates the directory if necessary.
   */
  void write(String name, byte[] content) throws IOException;

  /**
   * Overwrites a file in place with content of the same size, which needs no free space. The write
   * is durable once this method has returned, but it is not atomic.
   */
  void overwrite(String name, byte[] content) throws IOException;

  /** Renames a file atomically and durably, replacing any file that has the new name. */
  void rename(String name, String newName) throws IOException;

  /** Deletes a file if it exists. */
  void delete(String name) throws IOException;
}
