package io.rulemaker.node.decision;

import io.rulemaker.admin.analysis.ShadowDecision;
import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.node.runtime.LowPriorityProcesses;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Re-evaluates decisions with the shadow-mode policies, one at a time. Thread-safe. */
public final class ShadowRunner {
  private static final Logger LOG = LoggerFactory.getLogger(ShadowRunner.class);

  /** The maximum number of queued decisions; older ones are dropped and counted. */
  private static final int MAX_QUEUE_SIZE = 100;

  private final Supplier<List<PolicySource>> activePolicies;
  private final Consumer<MemberInput> results;
  private final LowPriorityProcesses processes;
  private final Queue<ShadowRequest> queue = new ArrayDeque<>();
  private boolean busy;

  /**
   * A decision to re-evaluate: its number, the name of the shadow-mode policy set, and its saved
   * input file.
   */
  private record ShadowRequest(long decision, String policies, Path input) {}

  /** Creates a runner that reports how each shadow-mode decision differs from the active one. */
  public ShadowRunner(
      LowPriorityProcesses processes,
      Supplier<List<PolicySource>> activePolicies,
      Consumer<MemberInput> results) {
    this.processes = processes;
    this.activePolicies = activePolicies;
    this.results = results;
  }

  /** Queues a decision whose input has been saved to a file. */
  public synchronized void onSaved(MemberOutput.SaveInput input, Path file) {
    List<PolicySource> shadows = ConfiguredPolicies.shadows(input.cib());
    if (shadows.isEmpty()) {
      queue.clear();
      return;
    }
    queue.add(new ShadowRequest(input.decision(), PolicySource.digest(shadows), file));
    if (queue.size() > MAX_QUEUE_SIZE) {
      report(queue.remove(), null);
    }
    runNext();
  }

  private void runNext() {
    ShadowRequest request = busy ? null : queue.poll();
    if (request == null) {
      return;
    }
    busy = true;
    processes.run(
        ShadowDecision.class,
        List.of(request.input().toString()),
        ShadowDecision.input(activePolicies.get()),
        outcome -> onExit(request, outcome));
  }

  private synchronized void onExit(ShadowRequest request, ProcessOutcome outcome) {
    if (!outcome.succeeded()) {
      LOG.warn(
          "Cannot evaluate decision {} with the shadow-mode policies: {}; stderr: {}",
          request.decision(),
          outcome.ending(),
          outcome.errors().strip());
    }
    report(request, outcome.succeeded() ? outcome.output().lines().toList() : null);
    busy = false;
    runNext();
  }

  private void report(ShadowRequest request, List<String> difference) {
    results.accept(
        new MemberInput.ShadowDecided(request.policies(), request.decision(), difference));
  }
}
