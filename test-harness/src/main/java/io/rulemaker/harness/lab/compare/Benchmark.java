package io.rulemaker.harness.lab.compare;

import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabPlan;
import java.util.List;
import java.util.function.Consumer;

/** One case, measured with one stack in its own lab. */
interface Benchmark {
  /** Returns the name in the results file, in the form {@code SECTION/CASE/STACK}. */
  String id();

  Contender contender();

  /** Creates a lab, measures the runs and removes the lab. */
  List<Run> measure(Settings settings) throws LabException;

  /**
   * The settings of all benchmarks.
   *
   * @param launcher the program that starts Rulemaker on a host
   * @param showLogs whether to report the log lines of each failover
   * @param report receives the progress, line by line
   */
  record Settings(String launcher, int runs, boolean showLogs, Consumer<String> report) {
    private static final int DISK_MEGABYTES = 2048;

    LabPlan plan(List<LabHost> hosts) {
      return LabPlan.temporary("compare", hosts, DISK_MEGABYTES, List.of(launcher));
    }
  }
}
