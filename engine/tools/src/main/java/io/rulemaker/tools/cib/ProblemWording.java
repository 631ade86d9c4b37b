package io.rulemaker.tools.cib;

import io.rulemaker.common.BundledFiles;
import io.rulemaker.scheduler.model.Problem;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.tools.cib.Finding.Level;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Gives the problems that Rulemaker finds the level and wording that they have in Pacemaker, as
 * listed in {@code verify-messages.txt}. An error that is not listed remains an error.
 */
final class ProblemWording {
  private static final List<Entry> ENTRIES = read("verify-messages.txt");
  private static final List<Entry> ACCEPTED_IN_DRAFT = read("draft-errors.txt");

  /** A line of a table. Each pattern must match the problem's argument at the same position. */
  private record Entry(Code code, List<String> patterns, List<String> messages) {
    static Entry parse(String line) {
      List<String> fields = List.of(line.split(" \\| "));
      List<String> key = List.of(fields.get(0).split(" "));
      return new Entry(
          Code.valueOf(key.get(0)), key.subList(1, key.size()), fields.subList(1, fields.size()));
    }

    boolean matches(Problem problem) {
      List<String> values = problem.arguments();
      return problem.code() == code
          && values.size() >= patterns.size()
          && IntStream.range(0, patterns.size())
              .allMatch(i -> values.get(i).matches(patterns.get(i)));
    }
  }

  private ProblemWording() {}

  private static List<Entry> read(String table) {
    return BundledFiles.rows(ProblemWording.class, table).stream().map(Entry::parse).toList();
  }

  /**
   * Returns the findings for a problem.
   *
   * @param draft whether the errors in {@code draft-errors.txt} are only advice
   */
  static List<Finding> of(Problem problem, boolean fencingEnabled, boolean draft) {
    String text = problem.toString();
    List<Finding> advice = List.of(new Finding(Level.ADVICE, text));
    for (Entry entry : ENTRIES) {
      if (entry.matches(problem)) {
        return entry.messages.isEmpty()
            ? advice
            : entry.messages.stream()
                .map(message -> fill(message, problem.arguments(), fencingEnabled))
                .toList();
      }
    }
    boolean accepted =
        draft && ACCEPTED_IN_DRAFT.stream().anyMatch(entry -> entry.matches(problem));
    return problem.severity() == Problem.Severity.ERROR && !accepted
        ? List.of(new Finding(Level.ERROR, text))
        : advice;
  }

  private static Finding fill(String message, List<String> values, boolean fencingEnabled) {
    String[] fields =
        Pattern.compile("\\$(\\d)")
            .matcher(message.replace("$requires", fencingEnabled ? "fencing" : "quorum"))
            .replaceAll(
                group -> Matcher.quoteReplacement(values.get(Integer.parseInt(group.group(1)) - 1)))
            .split(" ", 3);
    Level level =
        fields[0].equals("WARNING_IN_2") ? Level.warningInVersion2() : Level.valueOf(fields[0]);
    return Finding.logged(level, fields[1], fields[2]);
  }
}
