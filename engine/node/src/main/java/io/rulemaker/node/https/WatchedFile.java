package io.rulemaker.node.https;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Detects changes to a file or its mode. Call {@link #changed} before reading the file, so that the
 * next call detects a change made during the read.
 */
final class WatchedFile {
  private final Path path;
  private String stamp;

  WatchedFile(Path path) {
    this.path = path;
  }

  Path path() {
    return path;
  }

  /** Returns whether the file changed since the last call; true for the first call. */
  synchronized boolean changed() {
    String before = stamp;
    try {
      stamp = Files.readAttributes(path, "unix:ino,ctime,size,mode").toString();
    } catch (IOException e) {
      stamp = "unreadable: " + e.getMessage();
    }
    return !stamp.equals(before);
  }
}
