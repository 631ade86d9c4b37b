package io.rulemaker.scenarios;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.DisguisedLinks;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.common.yaml.YamlFile;
import io.rulemaker.rules.PolicySource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks the files outside its directory that a scenario or a project refers to. Results and syntax
 * errors quote their input, so someone else's scenario could otherwise copy any file into them.
 *
 * <p>The project of a scenario is its Git work tree, or a working directory that contains it.
 */
public final class ForeignFiles {
  private static final Pattern DRL =
      Pattern.compile("(?m)^[ \\t]*+(package|import|rule|declare)\\s");

  private static final Path INSTALLED_FILES = Path.of("/usr/share");

  private ForeignFiles() {}

  /**
   * Returns whether a path leads out of a directory or to a hidden file in it, following symbolic
   * links. A missing file is not foreign, so that its reader reports it.
   */
  public static boolean isForeign(Path file, Path directory) {
    try {
      Path relative = directory.toRealPath().relativize(file.toRealPath());
      return ("/" + relative).contains("/.");
    } catch (IOException e) {
      return false;
    }
  }

  /** Reads a scenario or a test, unless it is a link to a file that is not YAML. */
  public static YamlFile readYaml(Path file) throws YamlException {
    if (DisguisedLinks.isDisguised(file)) {
      throw new YamlException(file + ": " + DisguisedLinks.PROBLEM, null);
    }
    return YamlFile.read(file);
  }

  /** Returns whether a file is a policy by its real name and its content. It may have errors. */
  public static boolean isPolicy(Path file) {
    try {
      return PolicySource.isPolicyFile(file.toRealPath())
          && Files.isRegularFile(file)
          && (Files.size(file) == 0 || DRL.matcher(Files.readString(file)).find());
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns the error for a policy, or a directory of policies, that a scenario must not read. */
  static Optional<String> policyProblem(Path path, Path directory) {
    List<Path> files = List.of(path);
    if (Files.isDirectory(path)) {
      try (Stream<Path> entries = Files.list(path)) {
        files = entries.filter(PolicySource::isPolicyFile).toList();
      } catch (IOException e) {
        return Optional.empty(); // Its reader reports that.
      }
    }
    // The scenarios of a policy are usually in a subdirectory, and the library is public.
    List<Path> roots = new ArrayList<>(projectRoots(directory));
    roots.addAll(List.of(directory.resolve(".."), INSTALLED_FILES));
    return files.stream()
        .filter(file -> isForeign(file, directory))
        .filter(file -> isOutside(file, roots) || !isPolicy(file))
        .findFirst()
        .map(file -> problem(file, roots, "a policy (.drl)", "policy check"));
  }

  /** Returns the error for a configuration file that a scenario must not read. */
  static Optional<String> configurationProblem(Path file, Path directory) {
    List<Path> roots = projectRoots(directory);
    return isForeign(file, directory) && (isOutside(file, roots) || !isConfiguration(file))
        ? Optional.of(problem(file, roots, "a valid configuration", "verify -x"))
        : Optional.empty();
  }

  private static List<Path> projectRoots(Path directory) {
    List<Path> roots = new ArrayList<>(List.of(directory));
    Path working = Path.of("").toAbsolutePath();
    if (working.getParent() != null && !isForeign(directory, working)) {
      roots.add(working);
    }
    Stream.iterate(directory.normalize(), Objects::nonNull, Path::getParent)
        .filter(each -> Files.exists(each.resolve(".git")))
        .findFirst()
        .ifPresent(roots::add);
    return roots;
  }

  private static boolean isOutside(Path file, List<Path> roots) {
    return roots.stream().filter(Files::exists).allMatch(root -> isForeign(file, root));
  }

  private static boolean isConfiguration(Path file) {
    try {
      return Files.isRegularFile(file)
          && ClusterReader.read(file, ClusterReader.Status.NONE) != null;
    } catch (CibException e) {
      return false;
    }
  }

  private static String problem(Path file, List<Path> roots, String expected, String command) {
    if (isOutside(file, roots)) {
      return "'%s' is hidden or outside the scenario's directory and project; copy it next to the scenario, or run the command in a directory that contains both"
          .formatted(file);
    }
    return "'%s' is outside the scenario's directory, and is not %s; correct the path, or run 'rulemaker %s' on the file for details"
        .formatted(file, expected, command);
  }
}
