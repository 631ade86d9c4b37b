package io.rulemaker.harness.lab.failover;

import io.rulemaker.harness.lab.cluster.DurationStatistics;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of the failover test of one {@link FailoverSetup}.
 *
 * @param outages one outage for each fault from which the cluster recovered
 * @param acknowledged the number of acknowledged writes that were looked up in the storage
 * @param lost the number of acknowledged writes missing from the storage
 * @param violations the failed checks; the test stops at the first fault that causes a violation
 */
public record FailoverResult(
    FailoverSetup setup,
    List<Outage> outages,
    int acknowledged,
    int lost,
    List<String> violations) {
  /** The longest gap between acknowledged writes, measured from a fault until full recovery. */
  public record Outage(Fault fault, long milliseconds) {}

  /** Returns the summary for the console. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s: %s; %d faults survived, %d writes acknowledged, %d lost"
            .formatted(
                setup,
                violations.isEmpty() ? "passed" : "FAILED",
                outages.size(),
                acknowledged,
                lost));
    for (Fault fault : Fault.values()) {
      List<Long> durations =
          outages.stream().filter(each -> each.fault() == fault).map(Outage::milliseconds).toList();
      if (!durations.isEmpty()) {
        lines.add("  " + fault + " outage: " + new DurationStatistics(durations));
      }
    }
    violations.forEach(violation -> lines.add("  " + violation));
    return lines;
  }
}
