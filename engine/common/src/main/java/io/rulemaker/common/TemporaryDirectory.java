package io.rulemaker.common;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A temporary directory that only its owner can read. It is deleted recursively on close. */
public record TemporaryDirectory(Path path) implements AutoCloseable {
  /** Creates a new directory in the system's temporary directory. */
  public TemporaryDirectory() throws IOException {
    this(Files.createTempDirectory("rulemaker"));
  }

  public Path file(String name) {
    return path.resolve(name);
  }

  @Override
  public void close() throws IOException {
    PrivateFiles.delete(path);
  }
}
