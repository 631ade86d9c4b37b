package io.rulemaker.harness.corpus;

import io.rulemaker.cib.CibException;
import io.rulemaker.harness.corpus.SummarySections.Section;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The differences between the actual and the expected output.
 *
 * @param differences the differences at each level; an empty list if the level matches
 */
public record OutputComparison(Map<Level, List<String>> differences) {

  /** Returns whether the outputs match at the given level. */
  public boolean passes(Level level) {
    return differences.get(level).isEmpty();
  }

  /** Compares the actual output with the expected output at every level. */
  public static OutputComparison of(CaseOutput expected, CaseOutput actual) {
    Map<Level, List<String>> differences = new EnumMap<>(Level.class);
    compareSummaries(expected.summary(), actual.summary(), differences);
    compareGraphs(expected.graph(), actual.graph(), differences);
    differences.put(
        Level.L5, Difference.diffUnordered(lines(expected.scores()), lines(actual.scores())));
    differences.put(Level.LX, compareTexts(expected, actual));
    return new OutputComparison(differences);
  }

  private static void compareSummaries(
      String expected, String actual, Map<Level, List<String>> into) {
    Map<Section, List<String>> wanted = SummarySections.of(expected);
    Map<Section, List<String>> given = SummarySections.of(actual);
    for (Section section : Section.values()) {
      into.put(section.level, compare(section, wanted.get(section), given.get(section)));
    }
  }

  private static List<String> compare(Section section, List<String> expected, List<String> actual) {
    if (expected == null || actual == null) {
      return expected == actual ? List.of() : List.of("section " + section + " on one side only");
    }
    return switch (section) {
      case TRANSITION -> Difference.diffUnordered(new TreeSet<>(expected), new TreeSet<>(actual));
      case EXECUTING -> Difference.diffUnordered(expected, actual);
      case CURRENT, REVISED -> Difference.diffOrdered(expected, actual);
    };
  }

  private static void compareGraphs(String expected, String actual, Map<Level, List<String>> into) {
    List<Level> levels = List.of(Level.L4A, Level.L4B, Level.L4X);
    if (actual.isEmpty()) {
      levels.forEach(level -> into.put(level, List.of("no graph")));
      return;
    }
    try {
      GraphContent wanted = GraphContent.of(expected);
      GraphContent given = GraphContent.of(actual);
      into.put(Level.L4A, Difference.diffUnordered(wanted.actions(), given.actions()));
      into.put(Level.L4B, Difference.diffUnordered(wanted.edges(), given.edges()));
      into.put(Level.L4X, compareInFull(wanted, given));
    } catch (CibException e) {
      levels.forEach(level -> into.put(level, List.of("unreadable graph: " + e.getMessage())));
    }
  }

  private static List<String> compareInFull(GraphContent wanted, GraphContent given) {
    List<String> differences = new ArrayList<>();
    if (!wanted.header().equals(given.header())) {
      differences.add("- header " + wanted.header());
      differences.add("+ header " + given.header());
    }
    differences.addAll(Difference.diffUnordered(wanted.contents(), given.contents()));
    if (differences.isEmpty() && !wanted.edges().equals(given.edges())) {
      differences.add("only inputs differ");
    }
    return differences;
  }

  private static List<String> compareTexts(CaseOutput expected, CaseOutput actual) {
    Map<String, Function<CaseOutput, Stream<String>>> parts = new LinkedHashMap<>();
    parts.put("summary", output -> withoutWhitespace(output.summary()));
    parts.put("exp", output -> withoutWhitespace(GraphContent.withoutIgnored(output.graph())));
    parts.put("scores", output -> withoutWhitespace(output.scores()).sorted());
    List<String> differences = new ArrayList<>();
    parts.forEach(
        (name, lines) -> {
          Object[] wanted = lines.apply(expected).toArray();
          Object[] given = lines.apply(actual).toArray();
          int at = Arrays.mismatch(wanted, given);
          if (at >= 0) {
            differences.add(
                "%s: line %s expected %s got %s"
                    .formatted(name, at + 1, line(wanted, at), line(given, at)));
          }
        });
    return differences;
  }

  private static Object line(Object[] lines, int index) {
    return index < lines.length ? lines[index] : "<end>";
  }

  private static List<String> lines(String text) {
    return text.lines().map(SummarySections::collapse).filter(line -> !line.isEmpty()).toList();
  }

  private static Stream<String> withoutWhitespace(String text) {
    return text.lines().map(line -> line.replaceAll("\\s+", "")).filter(line -> !line.isEmpty());
  }
}
