package io.rulemaker.tools.cib;

import io.rulemaker.scheduler.model.Problem;
import io.rulemaker.tools.cib.Finding.Level;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives the problems that Rulemaker finds the level and wording that they have in Pacemaker, as
 * listed in {@code verify-messages.txt}. An error that is not listed remains an error.
 */
final class ProblemWording {
  private static final List<Entry> ENTRIES =
      Tables.read("verify-messages.txt").stream()
          .map(line -> line.split(" \\| "))
          .map(
              fields ->
                  new Entry(Pattern.compile(fields[0]), List.of(fields).subList(1, fields.length)))
          .toList();

  private static final Pattern ACCEPTED_IN_DRAFT =
      Pattern.compile(String.join("|", Tables.read("draft-errors.txt")));

  private record Entry(Pattern pattern, List<String> messages) {}

  private ProblemWording() {}

  /**
   * Returns the findings for a problem.
   *
   * @param draft whether the errors in {@code draft-errors.txt} are only advice
   */
  static List<Finding> of(Problem problem, boolean fencingEnabled, boolean draft) {
    String text = problem.toString();
    List<Finding> advice = List.of(new Finding(Level.ADVICE, text));
    for (Entry entry : ENTRIES) {
      Matcher match = entry.pattern.matcher(text);
      if (match.find()) {
        return entry.messages.isEmpty()
            ? advice
            : entry.messages.stream().map(message -> fill(message, match, fencingEnabled)).toList();
      }
    }
    boolean accepted = draft && ACCEPTED_IN_DRAFT.matcher(text).find();
    return problem.severity() == Problem.Severity.ERROR && !accepted
        ? List.of(new Finding(Level.ERROR, text))
        : advice;
  }

  private static Finding fill(String message, Matcher match, boolean fencingEnabled) {
    String[] fields =
        Pattern.compile("\\$(\\d)")
            .matcher(message.replace("$requires", fencingEnabled ? "fencing" : "quorum"))
            .replaceAll(
                group -> Matcher.quoteReplacement(match.group(Integer.parseInt(group.group(1)))))
            .split(" ", 3);
    return Finding.logged(Level.valueOf(fields[0]), fields[1], fields[2]);
  }
}
