package io.rulemaker.cli.console;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.common.DurableFile;
import io.rulemaker.common.DurableFile.Access;
import io.rulemaker.common.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Writes the files of a command whose result is a directory. */
public final class NewFiles {
  private NewFiles() {}

  /** Writes texts by their relative paths, and lists the files. Writes nothing if any exists. */
  public static void write(Output output, Path directory, Map<String, String> texts) {
    write(output, directory, texts, Access.PRESERVED);
  }

  /** Also sets the access to the files. The new directories of private files are private too. */
  public static void write(
      Output output, Path directory, Map<String, String> texts, Access access) {
    Map<Path, String> files = new TreeMap<>();
    texts.forEach((name, text) -> files.put(directory.resolve(name).normalize(), text));
    for (Path file : files.keySet()) {
      if (!file.toAbsolutePath().normalize().startsWith(directory.toAbsolutePath().normalize())) {
        throw AdminException.cannotWrite(file, new IOException("it is outside " + directory));
      } else if (Files.exists(file)) {
        throw AdminException.cannotWrite(file, new FileAlreadyExistsException(file.toString()));
      } else if (Files.isRegularFile(file.toAbsolutePath().getParent())) {
        throw AdminException.cannotWrite(
            file, new IOException(file.getParent() + " is not a directory"));
      }
    }
    files.forEach(
        (file, text) -> {
          try {
            Path parent = file.toAbsolutePath().getParent();
            if (access == Access.PRIVATE) {
              DurableFile.createDirectories(parent, PrivateFiles.DIRECTORY_PERMISSIONS);
            }
            Files.createDirectories(parent);
            DurableFile.write(file, text.getBytes(StandardCharsets.UTF_8), access);
          } catch (IOException e) {
            throw AdminException.cannotWrite(file, e);
          }
        });
    output.list(files.keySet().stream().map(Path::toString).toList(), file -> "Wrote " + file);
  }
}
