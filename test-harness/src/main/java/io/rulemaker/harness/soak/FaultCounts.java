package io.rulemaker.harness.soak;

import io.rulemaker.harness.lab.cluster.SafetyFault;
import io.rulemaker.harness.lab.cluster.SafetyTestRun.Result;
import io.rulemaker.harness.lab.cluster.SafetyTestRun.Run;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Counts the faults of a lab soak test and their effects, so that an idle test cannot pass. */
final class FaultCounts {
  private static final String ROW = "%-32s%12s%12s%24s";

  private final Map<SafetyFault, Count> counts = new EnumMap<>(SafetyFault.class);

  private static final class Count {
    int injections;
    long powerOffs;
    int changes;
    int failed;
  }

  /** Creates the counts for a test that must inject each of the given faults. */
  FaultCounts(List<SafetyFault> required) {
    required.forEach(fault -> counts.put(fault, new Count()));
  }

  /** Returns the required fault among the candidates that has been injected least often. */
  SafetyFault rarestOf(List<SafetyFault> candidates) {
    return candidates.stream()
        .filter(counts::containsKey)
        .min(Comparator.comparingInt(fault -> counts.get(fault).injections))
        .orElseThrow();
  }

  /** Records a result, and how often hosts were fenced or lost power in the meantime. */
  void record(Result result, long powerOffs) {
    Count count = counts.get(result.fault());
    count.injections += result.runs().size();
    count.powerOffs += powerOffs;
    count.changes += result.runs().stream().mapToInt(Run::acknowledged).sum();
    count.failed += result.isSafe() && result.runs().stream().allMatch(Run::hasRecovered) ? 0 : 1;
  }

  void print(Consumer<String> out) {
    out.accept(ROW.formatted("fault", "injections", "power-offs", "acknowledged changes"));
    counts.forEach(
        (fault, count) ->
            out.accept(ROW.formatted(fault, count.injections, count.powerOffs, count.changes)));
  }

  /** Returns a message for each fault that was not tested, or that the cluster did not survive. */
  List<String> failures() {
    List<String> failures = new ArrayList<>();
    counts.forEach(
        (fault, count) -> {
          if (count.injections == 0) {
            failures.add(fault + " was never injected");
          } else if (count.failed > 0) {
            failures.add(fault + " caused a safety violation or a lasting outage");
          } else if (count.changes == 0) {
            failures.add("no change was acknowledged during " + fault);
          } else if (count.powerOffs == 0 && fault != SafetyFault.KILL_BROKER) {
            failures.add("no host was powered off during " + fault);
          }
        });
    return failures;
  }
}
