package io.rulemaker.cli;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;
import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.common.yaml.YamlFile;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scenarios.ForeignFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the policies, unit tests and scenarios in a directory and its subdirectories. */
final class ProjectFiles {
  /** The content of a file. */
  enum Content {
    POLICY,
    UNIT_TESTS,
    SCENARIO,
    OTHER_YAML
  }

  private ProjectFiles() {}

  /** Returns the policies and YAML files, sorted, except hidden files and build output. */
  static List<Path> in(Path root) {
    List<Path> files = in(root, new HashSet<>());
    for (Path file : files) {
      if (ForeignFiles.isForeign(file, root) && !isProjectFile(file)) {
        throw INVALID_INPUT.exception(
            "'%s' leads out of '%s' to a file that is neither a policy nor a test: remove the link.",
            file, root);
      }
    }
    return files;
  }

  private static boolean isProjectFile(Path file) {
    try {
      return PolicySource.isPolicyFile(file)
          ? ForeignFiles.isPolicy(file)
          : file.toRealPath().toString().matches("(?i).*\\.ya?ml")
              && contentOf(YamlFile.read(file)) != Content.OTHER_YAML;
    } catch (IOException | YamlException e) {
      return false;
    }
  }

  private static List<Path> in(Path root, Set<Path> visited) {
    if (!Files.isDirectory(root)) {
      return List.of(root);
    }
    try (Stream<Path> entries = Files.list(root)) {
      if (!visited.add(root.toRealPath())) {
        return List.of(); // A symbolic link leads here too.
      }
      return entries
          .filter(
              entry ->
                  entry
                      .getFileName()
                      .toString()
                      .matches(
                          Files.isDirectory(entry)
                              ? "(?!target$)[^.].*"
                              : "[^.].*\\.(?i:drl|ya?ml)"))
          .sorted()
          .flatMap(entry -> in(entry, visited).stream())
          .toList();
    } catch (IOException e) {
      throw AdminException.cannotRead(root, e);
    }
  }

  /** Classifies a file. An unreadable one counts as a scenario, so that its error is reported. */
  static Content contentOf(Path file) {
    if (PolicySource.isPolicyFile(file)) {
      return Content.POLICY;
    }
    try {
      return contentOf(YamlFile.read(file));
    } catch (YamlException e) {
      return Content.SCENARIO;
    }
  }

  private static Content contentOf(YamlFile yaml) {
    if (Stream.of("/cluster", "/steps").anyMatch(yaml::has)) {
      return Content.SCENARIO;
    }
    Stream<String> items =
        Stream.iterate(0, index -> index + 1).map(index -> "/" + index).takeWhile(yaml::has);
    return Stream.concat(Stream.of(""), items)
            .anyMatch(
                item ->
                    Stream.of("/given", "/expect", "/never").anyMatch(key -> yaml.has(item + key)))
        ? Content.UNIT_TESTS
        : Content.OTHER_YAML;
  }

  /**
   * Returns the policies that a file of unit tests is about: those in its directory, or else those
   * below it. If there are none, the parent directories are searched likewise, up to the root.
   */
  static List<Path> policiesOf(Path tests, Path root) {
    for (Path entry = absolute(tests); ; entry = entry.getParent()) {
      Path directory = entry.getParent();
      List<Path> below = in(directory).stream().filter(PolicySource::isPolicyFile).toList();
      List<Path> beside =
          below.stream().filter(file -> file.getParent().equals(directory)).toList();
      if (!below.isEmpty()) {
        return beside.isEmpty() ? below : beside;
      }
      if (absolute(root).startsWith(directory)) {
        throw NOT_FOUND.exception(
            "No policy (.drl) found for '%s': specify a directory that contains both.", tests);
      }
    }
  }

  static Path absolute(Path path) {
    return path.toAbsolutePath().normalize();
  }
}
