package io.rulemaker.node.config;

import io.rulemaker.common.DurableFile;
import io.rulemaker.membership.store.StoreDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A directory on the local disk that only its owner can access. */
public record LocalDirectory(Path path) implements StoreDirectory {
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
  public long size(String name) throws IOException {
    try {
      return Files.size(path.resolve(name));
    } catch (NoSuchFileException e) {
      return 0;
    }
  }

  @Override
  public void write(String name, byte[] content) throws IOException {
    DurableFile.writePrivate(path.resolve(name), "unfinished", content);
  }

  @Override
  public void overwrite(String name, byte[] content) throws IOException {
    DurableFile.overwrite(path.resolve(name), content);
  }

  @Override
  public void rename(String name, String newName) throws IOException {
    DurableFile.rename(path.resolve(name), path.resolve(newName));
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
