package io.rulemaker.admin.analysis;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.analysis.survive.DecisionDifference;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of scheduling the same inputs with two policy sets.
 *
 * @param decisions the number of inputs
 */
public record PolicyComparison(int decisions, List<Difference> differences) {

  /**
   * The difference between the two decisions for one input. Only the active policies schedule the
   * {@code removed} actions, and only the other policies schedule the {@code added} ones.
   */
  public record Difference(String input, List<String> removed, List<String> added) {
    /** Returns the name of the input, followed by the actions in diff notation. */
    public List<String> lines() {
      List<String> lines = new ArrayList<>(List.of(input + ":"));
      removed.forEach(line -> lines.add("  - " + line));
      added.forEach(line -> lines.add("  + " + line));
      return lines;
    }
  }

  /**
   * Compares the decisions for saved scheduler inputs, oldest first, and then for the current CIB.
   *
   * @param savedInputs the directory of the inputs; null for none
   */
  public static PolicyComparison of(
      PolicySet active, PolicySet other, Path savedInputs, Element cib) {
    List<Difference> all = new ArrayList<>();
    try {
      for (Path file : savedInputs == null ? List.<Path>of() : inputs(savedInputs)) {
        Element saved = ClusterReader.read(file, ClusterReader.Status.NONE);
        all.add(
            compare(active, other, file.getFileName().toString(), saved, decidedAt(saved, file)));
      }
    } catch (IOException | CibException e) {
      throw INVALID_INPUT.exception(
          e, "Cannot read the inputs in '" + savedInputs + "': " + e.getMessage());
    }
    all.add(compare(active, other, "now", cib, Cibs.nowSeconds()));
    return new PolicyComparison(
        all.size(),
        all.stream().filter(each -> !each.removed.isEmpty() || !each.added.isEmpty()).toList());
  }

  private static Difference compare(
      PolicySet active, PolicySet other, String input, Element cib, long now) {
    DecisionDifference difference =
        DecisionDifference.of(summary(active, cib, now), summary(other, cib, now));
    return new Difference(input, difference.onlyThen(), difference.onlyNow());
  }

  private static List<String> summary(PolicySet policies, Element cib, long now) {
    return new Scheduler(policies)
        .schedule(new ClusterSnapshot(Cibs.upgraded(cib), now))
        .summary()
        .lines();
  }

  /** Returns the differences as lines of text, followed by a line that counts them. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    differences.forEach(difference -> lines.addAll(difference.lines()));
    String differ = decisions == 1 ? " decision differs" : " decisions differ";
    lines.add(differences.size() + " of " + decisions + differ);
    return lines;
  }

  /** Returns the scheduler input files in a directory, oldest first. */
  public static List<Path> inputs(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> file.getFileName().toString().matches("pe-[a-z]+-\\d+(\\..*)?"))
          .sorted(Comparator.comparing(file -> file.toFile().lastModified()))
          .toList();
    }
  }

  /**
   * Returns the scheduling time recorded in the CIB or, if there is none, the file's modification
   * time, in epoch seconds.
   */
  public static long decidedAt(Element cib, Path file) {
    return Cibs.decisionTime(cib, file.toFile().lastModified() / 1000);
  }
}
