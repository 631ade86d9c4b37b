package io.rulemaker.harness.mutation;

import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.common.yaml.YamlFile;
import io.rulemaker.harness.sim.KnownDefect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.stream.Stream;

/** Reads the mutant catalog and the source files of a checkout. Never modifies them. */
public final class Checkout {
  private static final int MAX_MODULE_DEPTH = 2;

  private final Path harness;
  private final List<Path> modules;

  public Checkout(Path root) throws CommandFailure, IOException {
    Path absolute = root.toRealPath();
    this.harness = absolute.resolve("test-harness");
    if (!Files.isDirectory(harness.resolve("mutants"))) {
      throw new CommandFailure(
          ExitCodes.UNAVAILABLE,
          "Cannot find test-harness/mutants: run this command in the root of a checkout.");
    }
    try (Stream<Path> paths = Files.walk(absolute, MAX_MODULE_DEPTH)) {
      this.modules = paths.filter(path -> Files.exists(path.resolve("pom.xml"))).toList();
    }
  }

  /** Returns all mutants, in the order of their files. */
  public List<Mutant> mutants() throws CommandFailure, IOException {
    List<Mutant> mutants = new ArrayList<>();
    try (Stream<Path> files = Files.list(harness.resolve("mutants"))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".yaml")).sorted().toList()) {
        for (Mutant mutant : YamlFile.read(file).bind(Mutant[].class)) {
          if (mutant == null
              || mutants.stream().anyMatch(other -> other.name().equals(mutant.name()))) {
            String problem =
                mutant == null
                    ? "an entry is empty; remove it"
                    : "mutant '" + mutant.name() + "' is defined twice; rename one";
            throw new CommandFailure(ExitCodes.BAD_INPUT, file + ": " + problem);
          }
          mutants.add(mutant);
        }
      }
    } catch (YamlException e) {
      throw new CommandFailure(ExitCodes.BAD_INPUT, e.getMessage(), e);
    }
    if (mutants.isEmpty()) {
      throw new CommandFailure(
          ExitCodes.BAD_INPUT, "test-harness/mutants defines no mutant; see its README.md.");
    }
    return mutants;
  }

  /** Returns the defects that the simulator finds in the unmodified code. */
  public List<KnownDefect> knownDefects() throws CommandFailure {
    try {
      return KnownDefect.read(harness);
    } catch (YamlException e) {
      throw new CommandFailure(ExitCodes.BAD_INPUT, e.getMessage(), e);
    }
  }

  /** Returns the edited source code of each class that a mutant changes, by class name. */
  Map<String, String> apply(Mutant mutant) throws CommandFailure, IOException {
    Map<String, String> sources = new LinkedHashMap<>();
    for (Mutant.Edit edit : mutant.edits()) {
      String name = edit.className();
      String source = sources.containsKey(name) ? sources.get(name) : read(mutant, "main", name);
      List<MatchResult> matches = edit.matchesIn(source);
      if (matches.size() != 1) {
        throw stale(
            mutant,
            "expected 1 match of '%s' in %s, found %s"
                .formatted(edit.find(), name, matches.size()));
      }
      MatchResult match = matches.get(0);
      sources.put(
          name,
          source.substring(0, match.start()) + edit.replace() + source.substring(match.end()));
    }
    return sources;
  }

  /** Returns the module that contains a mutant's scripted test. Fails if there is no such test. */
  Path testModule(Mutant mutant) throws CommandFailure, IOException {
    String declaration = mutant.test().replaceFirst(".*#", "void ") + "()";
    if (!read(mutant, "test", mutant.testClass()).contains(declaration)) {
      throw stale(mutant, "test " + mutant.test() + " does not exist");
    }
    return moduleWith(mutant, sourceFile("test", mutant.testClass()));
  }

  Path harnessModule() {
    return harness;
  }

  private String read(Mutant mutant, String sourceSet, String className)
      throws CommandFailure, IOException {
    Path file = sourceFile(sourceSet, className);
    return Files.readString(moduleWith(mutant, file).resolve(file));
  }

  private Path moduleWith(Mutant mutant, Path file) throws CommandFailure {
    return modules.stream()
        .filter(module -> Files.exists(module.resolve(file)))
        .findFirst()
        .orElseThrow(() -> stale(mutant, "no module contains " + file));
  }

  static Path sourceFile(String sourceSet, String className) {
    return Path.of("src", sourceSet, "java", className.replace('.', '/') + ".java");
  }

  private static CommandFailure stale(Mutant mutant, String problem) {
    return new CommandFailure(
        ExitCodes.BAD_INPUT,
        "Mutant '%s' no longer applies: %s. Update it in test-harness/mutants."
            .formatted(mutant.name(), problem));
  }
}
