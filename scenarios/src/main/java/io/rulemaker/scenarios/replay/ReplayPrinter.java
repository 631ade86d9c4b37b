package io.rulemaker.scenarios.replay;

import static io.rulemaker.analysis.report.SummarySection.count;

import io.rulemaker.controller.Effect;
import io.rulemaker.controller.report.Cause;
import io.rulemaker.controller.report.Factor;
import io.rulemaker.scenarios.Check;
import io.rulemaker.scenarios.Scenario;
import io.rulemaker.scheduler.transition.TransitionRun.Outcome;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Prints the progress of a replay for operators: events, decisions with their reasons, actions,
 * resource locations, and the results of expectations.
 */
public final class ReplayPrinter implements ReplayListener {
  private static final int WIDTH = 14;
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SX", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final Consumer<String> lines;
  private final Map<String, String> shown = new HashMap<>();
  private List<String> outages = List.of();
  private int decisions;

  /** The date and time at which the scenario starts; null if it does not specify one. */
  private Instant start;

  /** The indentation of the lines without a time. */
  private String indent = "";

  /** The causes of the last printed line if it was a decision without actions; otherwise null. */
  private String idleCauses;

  private int repeats;

  public ReplayPrinter(Consumer<String> lines) {
    this.lines = lines;
  }

  @Override
  public void begins(Scenario scenario) {
    shown.clear();
    outages = List.of();
    decisions = 0;
    start = scenario.start();
    indent = " ".repeat(time(0).length() + 2);
    lines.accept(scenario.title());
    lines.accept("(" + scenario.file() + ")");
  }

  @Override
  public void step(long timeMs, int number, String title) {
    lines.accept("");
    lines.accept(
        (number == 0 ? "Start" : "Step " + number) + (title.isEmpty() ? "" : ": ") + title);
  }

  @Override
  public void happened(long timeMs, String what) {
    line(timeMs, "event", what);
  }

  @Override
  public void decided(long timeMs, String partition, Effect.Decided decided, List<Cause> all) {
    // An outage is printed only when its cause is new, and no action has the same cause.
    Set<String> known = new HashSet<>(outages);
    List<Cause> why =
        all.stream().filter(each -> known.add(identity(each)) || !each.down()).toList();
    outages = all.stream().filter(Cause::down).map(ReplayPrinter::identity).toList();
    decisions++;
    boolean idle = why.isEmpty() && decided.actions() == 0;
    String where = partition.isEmpty() ? "" : "in " + partition + ", ";
    String causes = where + "triggered by: " + String.join("; ", decided.causes());
    if (idle && causes.equals(idleCauses)) {
      repeats++;
      return;
    }
    line(timeMs, "decision " + decisions, idle ? causes + " (no actions)" : causes);
    idleCauses = idle ? causes : null;
    int subjects = why.stream().mapToInt(w -> w.subject().length()).max().orElse(0);
    int whats = why.stream().mapToInt(w -> w.what().length()).max().orElse(0);
    for (Cause reason : why) {
      String line = pad(reason.subject(), subjects) + "  " + pad(reason.what(), whats);
      continuation(reason.because().isEmpty() ? line : line + "  " + reason.because());
    }
  }

  /** Identifies a cause regardless of the order of its factors. */
  private static String identity(Cause cause) {
    return cause.subject() + cause.origin().stream().map(Factor::text).sorted().toList();
  }

  @Override
  public void acted(long timeMs, CompletedAction action) {
    boolean routine = action.ok() && !action.changes();
    if (!routine) {
      line(timeMs, action.ok() ? "done" : "FAILED", action + ": " + action.result());
    }
  }

  @Override
  public void ended(long timeMs, Effect.TransitionEnded ending) {
    if (ending.outcome() != Outcome.COMPLETE) {
      String text =
          switch (ending.outcome()) {
            case ABORTED -> "aborted by a change or failure";
            case WAITING -> "waits for the actions of an earlier decision";
            default -> "incomplete: the remaining actions are blocked";
          };
      line(timeMs, "decision " + decisions, text);
    }
  }

  @Override
  public void note(long timeMs, String text) {
    line(timeMs, "note", text);
  }

  @Override
  public void converged(long timeMs, List<ResourceLocation> placements) {
    List<String> changed = new ArrayList<>();
    for (ResourceLocation placement : placements) {
      String text = placement.text();
      if (!text.equals(shown.put(placement.resource(), text))) {
        changed.add(text);
      }
    }
    if (changed.isEmpty()) {
      line(timeMs, "now", "no placement changes");
      return;
    }
    line(timeMs, "now", changed.get(0));
    changed.subList(1, changed.size()).forEach(this::continuation);
    int others = placements.size() - changed.size();
    if (others > 0) {
      continuation("(" + others + (others == 1 ? " other unchanged)" : " others unchanged)"));
    }
  }

  @Override
  public void checked(Check check) {
    if (check.met()) {
      lines.accept(indent + pad("as expected", WIDTH) + "  " + check.expected());
    } else {
      lines.accept(
          indent.substring(7) + pad("NOT AS EXPECTED", WIDTH + 7) + "  line " + check.line() + ":");
      continuation("expected: " + check.expected());
      continuation("actual:   " + check.actual());
    }
  }

  @Override
  public void over(ReplayResult result) {
    lines.accept("");
    verdict(result).forEach(lines);
  }

  /** Formats the result of a scenario, followed by each failure with its line number. */
  public static List<String> verdict(ReplayResult result) {
    List<String> lines = new ArrayList<>();
    String verdict = result.passed() ? "PASSED" : "FAILED";
    String counts =
        String.join(
            ", ",
            count(result.steps(), "step"),
            count(result.decisions(), "decision"),
            count(result.actions(), "action"),
            count(result.checks(), "check"));
    String failed = result.passed() ? "" : ", " + result.failures().size() + " failed";
    int files = result.disabledPolicies().size();
    String disabled =
        files == 0 ? "" : ", " + files + (files == 1 ? " policy" : " policies") + " DISABLED";
    lines.add(verdict + "  " + result.title() + "  (" + counts + failed + disabled + ")");
    result.warnings().forEach(warning -> lines.add("warning: " + warning));

    for (ReplayResult.Failure failure : result.failures()) {
      lines.add(
          "%s:%s: step %s: ".formatted(result.file(), failure.line(), failure.step())
              + "expected '%s', actual '%s'".formatted(failure.expected(), failure.actual()));
    }
    return lines;
  }

  private void line(long timeMs, String kind, String text) {
    if (repeats > 0) {
      continuation("(and " + repeats + " more like it)");
    }
    repeats = 0;
    idleCauses = null;
    String time = time(timeMs) + "  ";
    indent = " ".repeat(time.length());
    lines.accept(time + pad(kind, WIDTH) + "  " + text);
  }

  private void continuation(String text) {
    lines.accept(indent + pad("", WIDTH) + "  " + text);
  }

  /** Formats a time as a date in UTC or, without a start date, as {@code [HOURS:]MM:SS.S}. */
  private String time(long ms) {
    if (start != null) {
      return DATE.format(start.plusMillis(ms));
    }
    long hours = ms / 3_600_000;
    return (hours == 0 ? "" : hours + ":")
        + String.format(
            Locale.ROOT, "%02d:%02d.%d ", ms / 60_000 % 60, ms / 1000 % 60, ms / 100 % 10);
  }

  private static String pad(String text, int width) {
    return text + " ".repeat(Math.max(0, width - text.length()));
  }
}
