package io.rulemaker.tools.differential;

import io.rulemaker.tools.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Compares the options in the help of each original tool with those that the cases use and those
 * that {@code options-without-cases.txt} lists.
 */
record OptionCoverage(List<Case> cases) {
  private static final Pattern OPTION = Pattern.compile("(?m)^ {1,4}(?:-(\\S), )?(--[\\w-]+)");

  /**
   * Returns the options that no case uses and that are not listed as exempt, and the exemptions
   * that are unnecessary.
   */
  List<String> problems(Path scratch) throws IOException, InterruptedException {
    Set<String> listed = listed();
    Set<String> untested = new TreeSet<>();
    for (String tool : Tools.names()) {
      if (!listed.remove(tool + " *")) {
        for (MatchResult option : options(tool, scratch)) {
          // These options are not compared: our help and version texts differ, and we have no debug
          // output.
          if (!option.group(2).matches("--(help.*|version|verbose)") && !isUsed(tool, option)) {
            untested.add(tool + " " + option.group(2));
          }
        }
      }
    }
    List<String> problems = new ArrayList<>();
    untested.stream()
        .filter(each -> !listed.contains(each))
        .forEach(each -> problems.add("no case uses " + each));
    listed.stream()
        .filter(each -> !untested.contains(each))
        .forEach(each -> problems.add("needlessly listed: " + each));
    return problems;
  }

  private static Set<String> listed() throws IOException {
    Set<String> listed = new TreeSet<>();
    for (String line : Files.readAllLines(Case.DIRECTORY.resolve("options-without-cases.txt"))) {
      if (!line.isBlank() && !line.startsWith("#")) {
        List<String> words = List.of(line.split(" "));
        words.stream().skip(1).forEach(option -> listed.add(words.get(0) + " " + option));
      }
    }
    return listed;
  }

  private static List<MatchResult> options(String tool, Path scratch)
      throws IOException, InterruptedException {
    Case help = new Case(tool, "%1$s --help-all ; %1$s --help".formatted(tool), List.of(), null);
    String text = Implementation.PACEMAKER.run(help, scratch.resolve(tool)).transcript();
    List<MatchResult> options = OPTION.matcher(text).results().toList();
    if (options.isEmpty()) {
      throw new AssertionError("No options in the help of " + tool);
    }
    return options;
  }

  private boolean isUsed(String tool, MatchResult option) {
    String letter = option.group(1);
    return cases.stream()
        .flatMap(test -> test.steps().stream())
        .filter(step -> step.tool().equals(tool))
        .flatMap(step -> step.arguments().stream())
        .anyMatch(
            word ->
                (word + "=").startsWith(option.group(2) + "=")
                    || (letter != null && word.matches("-\\w{1,4}") && word.contains(letter)));
  }
}
