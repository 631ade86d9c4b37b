package io.rulemaker.harness.lab.compare;

import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.cluster.ClusterStack;
import io.rulemaker.harness.lab.cluster.PacemakerStack;
import io.rulemaker.harness.lab.cluster.RulemakerStack;
import io.rulemaker.harness.lab.cluster.WebCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Measures a cluster with many resources. Each run has a new lab; see {@link ScaleRun}. */
record ScaleBenchmark(ScaleCase size, Contender contender) implements Benchmark {
  /** The loss detection time of both stacks, which is Corosync's default for two nodes. */
  private static final Duration LOSS_DETECTION = Duration.ofSeconds(3);

  /**
   * The loss detection time for more than three nodes, which is about Corosync's default for 16.
   */
  private static final Duration LARGE_LOSS_DETECTION = Duration.ofSeconds(12);

  /** The approximate size of a resource's configuration, or of its history on one node. */
  private static final int CIB_ENTRY_BYTES = 1024;

  @Override
  public String id() {
    return "scale/" + size.nodes() + "x" + size.resources() + "/" + contender.id();
  }

  @Override
  public List<Run> measure(Settings settings) throws LabException {
    List<Run> runs = new ArrayList<>();
    LabPlan plan = settings.plan(LabPlan.numbered(size.nodes()));
    while (runs.size() < settings.runs() && runs.stream().allMatch(run -> run.timedOut() == null)) {
      ClusterStack stack =
          stack().lossDetection(size.nodes() > 3 ? LARGE_LOSS_DETECTION : LOSS_DETECTION);
      try (WebCluster cluster = WebCluster.start(plan, stack, AddressService.ADDRESS_NUMBER)) {
        Run run = new ScaleRun(cluster, size.resources()).measure();
        runs.add(run);
        settings.report().accept("  run " + runs.size() + ": " + run);
      }
    }
    return runs;
  }

  private ClusterStack stack() {
    return contender == Contender.RULEMAKER
        ? new RulemakerStack()
        : new PacemakerStack().ipcBuffer((size.nodes() + 1) * size.resources() * CIB_ENTRY_BYTES);
  }
}
