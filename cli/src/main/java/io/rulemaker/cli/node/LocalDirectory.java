package io.rulemaker.cli.node;

import io.rulemaker.engine.store.StoreDirectory;
import io.rulemaker.transport.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A directory on the local disk that only its owner can access. */
record LocalDirectory(Path path) implements StoreDirectory {
  @Override
  public List<String> list() throws IOException {
    try (Stream<Path> files = Files.list(path)) {
      return files.map(file -> file.getFileName().toString()).toList();
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  @Override
  public byte[] read(String name) throws IOException {
    return Files.readAllBytes(path.resolve(name));
  }

  @Override
  public void write(String name, byte[] content) throws IOException {
    if (!Files.isDirectory(path)) {
      Files.createDirectories(path, PrivateFiles.FOLDER);
      PrivateFiles.sync(path.toAbsolutePath().getParent());
    }
    PrivateFiles.write(path.resolve(name), path.resolve("unfinished"), content);
  }

  @Override
  public void delete(String name) throws IOException {
    Files.deleteIfExists(path.resolve(name));
  }

  @Override
  public String toString() {
    return path.toString();
  }
}
