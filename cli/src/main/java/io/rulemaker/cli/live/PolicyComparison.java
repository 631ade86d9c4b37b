package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.ClusterSnapshot;
import io.rulemaker.engine.Scheduler;
import io.rulemaker.engine.cib.CibException;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.text.ClusterReader;
import io.rulemaker.engine.text.ClusterReader.Status;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scenarios.recording.DecisionDifference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Schedules the same inputs with two policy sets and shows where the decisions differ. */
public final class PolicyComparison {
  private final LiveSession session;
  private final Scheduler former;
  private final Scheduler other;
  private int decisions;
  private int different;

  /**
   * Creates a comparison.
   *
   * @param former the active policies
   * @param other the policies to try
   */
  PolicyComparison(LiveSession session, PolicySet former, PolicySet other) {
    this.session = session;
    this.former = new Scheduler(former);
    this.other = new Scheduler(other);
  }

  /**
   * Schedules one input with both policy sets and prints any differences.
   *
   * @param title the heading printed above the differences
   * @param cib the input CIB, in any schema version
   * @param now the scheduling time in seconds since the Unix epoch
   */
  void decide(String title, Element cib, long now) throws CommandFailure {
    DecisionDifference difference =
        DecisionDifference.of(summary(former, cib, now), summary(other, cib, now));
    decisions++;
    if (!difference.none()) {
      different++;
      session.line(title + ":");
      difference.onlyThen().forEach(line -> session.line("  - " + line));
      difference.onlyNow().forEach(line -> session.line("  + " + line));
    }
  }

  private static List<String> summary(Scheduler scheduler, Element cib, long now)
      throws CommandFailure {
    ClusterSnapshot snapshot = new ClusterSnapshot(LiveSession.upgraded(cib), now);
    return scheduler.schedule(snapshot).summary().lines();
  }

  /** Compares the decisions for the saved scheduler inputs in a directory, oldest first. */
  void compareSavedInputs(Path folder) throws CommandFailure {
    try {
      for (Path file : inputs(folder)) {
        Element cib = ClusterReader.read(file, Status.NONE);
        decide(file.getFileName().toString(), cib, decidedAt(cib, file));
      }
    } catch (IOException | CibException e) {
      throw new CommandFailure(
          ExitCodes.BAD_INPUT, "inputs in [" + folder + "] cannot be read: " + e.getMessage(), e);
    }
  }

  /**
   * Returns the scheduler input files in a directory, oldest first, skipping the sequence number
   * files.
   */
  public static List<Path> inputs(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> file.getFileName().toString().matches("pe-[a-z]+-\\d+(\\..*)?"))
          .sorted(Comparator.comparing(PolicyComparison::writtenAt))
          .toList();
    }
  }

  /**
   * Returns the scheduling time of an input in seconds since the Unix epoch: the recorded time, or
   * else the file's modification time.
   */
  public static long decidedAt(Element cib, Path file) {
    String recorded = cib.get("execution-date", "");
    return recorded.matches("\\d{1,12}") ? Long.parseLong(recorded) : writtenAt(file) / 1000;
  }

  private static long writtenAt(Path file) {
    return file.toFile().lastModified();
  }

  /** Prints the number of decisions that differ. */
  void sum() {
    session.line(
        different
            + " of "
            + decisions
            + (decisions == 1 ? " decision differs" : " decisions differ"));
  }
}
