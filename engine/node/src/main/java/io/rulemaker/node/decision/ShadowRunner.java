package io.rulemaker.node.decision;

import io.rulemaker.admin.analysis.ShadowDecision;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.node.worker.Worker;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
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
  private final Worker worker;
  private final Queue<ShadowRequest> queue = new ArrayDeque<>();
  private boolean busy;

  /**
   * A decision to re-evaluate: its number, the name of the shadow-mode policy set, and its saved
   * input file.
   */
  private record ShadowRequest(long decision, String policies, Path input) {}

  /** Creates a runner that reports how each shadow-mode decision differs from the active one. */
  public ShadowRunner(
      Worker worker, Supplier<List<PolicySource>> activePolicies, Consumer<MemberInput> results) {
    this.worker = worker;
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
    evaluate(request.input())
        .whenComplete((difference, failure) -> finish(request, difference, failure));
  }

  private CompletableFuture<List<String>> evaluate(Path input) {
    try {
      return worker.submit(new ShadowDecision(activePolicies.get(), Files.readAllBytes(input)));
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private synchronized void finish(
      ShadowRequest request, List<String> difference, Throwable failure) {
    if (failure != null) {
      LOG.warn(
          "Cannot evaluate decision {} with the shadow-mode policies: {}",
          request.decision(),
          failure.getMessage());
    }
    report(request, difference);
    busy = false;
    runNext();
  }

  private void report(ShadowRequest request, List<String> difference) {
    results.accept(
        new MemberInput.ShadowDecided(request.policies(), request.decision(), difference));
  }
}
