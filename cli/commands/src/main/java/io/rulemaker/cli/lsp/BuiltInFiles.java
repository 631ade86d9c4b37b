package io.rulemaker.cli.lsp;

import io.rulemaker.common.OutputFile;
import io.rulemaker.common.TemporaryDirectory;
import io.rulemaker.rules.BuiltInTexts;
import io.rulemaker.rules.PolicySource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.eclipse.lsp4j.Location;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Temporary read-only copies of the built-in policies, because an editor can only open files. */
@NullMarked
final class BuiltInFiles implements AutoCloseable {
  private @Nullable TemporaryDirectory directory;

  /** Returns the built-in rules of a name. Those in the given package hide all others. */
  List<Location> find(String rule, String packageName) {
    List<PolicySource> files =
        BuiltInTexts.all().entrySet().stream()
            .map(each -> new PolicySource(each.getKey(), each.getValue()))
            .filter(each -> each.ruleNames().contains(rule))
            .toList();
    List<PolicySource> overridden =
        files.stream().filter(each -> each.packageName().equals(packageName)).toList();
    return (overridden.isEmpty() ? files : overridden)
        .stream().map(each -> locate(rule, each)).toList();
  }

  /** Returns whether a document is one of the copies. */
  boolean contains(String uri) {
    return directory != null && uri.startsWith(directory.path().toUri().toString());
  }

  private Location locate(String rule, PolicySource source) {
    String header = "rule \"" + rule + "\"";
    int line = (int) source.text().lines().takeWhile(each -> !each.startsWith(header)).count();
    return new Location(copy(source).toUri().toString(), Document.range(line, 0, header.length()));
  }

  private Path copy(PolicySource source) {
    try {
      if (directory == null) {
        directory = new TemporaryDirectory();
      }
      Path file = directory.file(source.file().replace('/', '-'));
      if (Files.notExists(file)) {
        OutputFile.write(file, source.text());
        file.toFile().setReadOnly();
      }
      return file;
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot copy the built-in policy " + source.file(), e);
    }
  }

  @Override
  public void close() {
    try {
      if (directory != null) {
        directory.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot delete the copies of the built-in policies", e);
    }
  }
}
