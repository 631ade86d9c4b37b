package io.rulemaker.harness.bench;

import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.node.decision.DecisionRunner;
import io.rulemaker.node.runtime.NodeTimers;
import io.rulemaker.node.worker.WorkerLimits;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.ClusterSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Computes decisions in a worker process, as the node service does. */
final class WorkerDecisions implements AutoCloseable {
  private static final long TIMEOUT_MS = 600_000;

  private final NodeTimers timers = new NodeTimers(1, "timer");
  private final List<PolicySource> policies;
  private final DecisionRunner runner;
  private volatile CompletableFuture<MemberInput> result;

  WorkerDecisions(List<PolicySource> policies) {
    this.policies = policies;
    this.runner =
        new DecisionRunner(
            WorkerLimits.withTimeout(TIMEOUT_MS), timers, input -> result.complete(input));
  }

  /** Computes a decision in the worker, and waits until this process has received the plan. */
  void decide(ClusterSnapshot snapshot) {
    result = new CompletableFuture<>();
    runner.begin(new MemberOutput.Decide(0, snapshot, policies));
    if (result.join() instanceof MemberInput.DecisionFailed failure) {
      throw new IllegalStateException(failure.reason());
    }
  }

  /** Returns the CPU time of all live threads of this process and its children, in nanoseconds. */
  static long cpuNanos() {
    ProcessHandle self = ProcessHandle.current();
    return Stream.concat(Stream.of(self), self.children())
        .mapToLong(WorkerDecisions::cpuNanos)
        .sum();
  }

  private static long cpuNanos(ProcessHandle process) {
    long nanos = 0;
    try (Stream<Path> threads = Files.list(Path.of("/proc/" + process.pid() + "/task"))) {
      for (Path thread : threads.toList()) {
        nanos += Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ")[0]);
      }
    } catch (IOException e) {
      return nanos; // A thread has exited; the median is not affected by one low sample.
    }
    return nanos;
  }

  @Override
  public void close() {
    runner.close();
    timers.close();
  }
}
