package io.rulemaker.simulator;

import io.rulemaker.controller.Controller;
import io.rulemaker.controller.TransitionPlan;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.Decision;
import java.util.List;
import java.util.function.Supplier;

/** Simulates the worker process that computes decisions while the member keeps running. */
final class SimulatedDecider {
  private static final long TIMEOUT_MS = 10_000;

  /** The delay after which the service manager restarts a service that has crashed. */
  private static final long RESTART_DELAY_MS = 1_000;

  private final SimulatedService service;
  private final VirtualCluster cluster;
  private Controller.Decider decider;

  /** The policy files that {@code decider} was built from; null if it must be built again. */
  private List<PolicySource> sources;

  SimulatedDecider(SimulatedService service, VirtualCluster cluster) {
    this.service = service;
    this.cluster = cluster;
  }

  /** Returns the scheduler's state between decisions; null before the first one. */
  Controller.Decider session() {
    return decider;
  }

  /** Starts a decision. {@link SimulatedPolicies} determines whether it succeeds or fails. */
  void decide(MemberOutput.Decide request) {
    SimulatedPolicies policies = cluster.simulatedPolicies();
    String file = policies.failingFile(request.policies());
    switch (policies.next(file)) {
      case DECIDES -> respond(cluster.beginDecision(), request, () -> compute(request));
      case FAILS ->
          respond(cluster.beginDecision(), request, () -> failure(request, "a rule failed", file));
      case HANGS ->
          respond(TIMEOUT_MS, request, () -> failure(request, "the decision timed out", null));
      case KILLS -> {
        if (file == null) {
          after(cluster.crashDelayMs(), this::crash);
        } else {
          respond(
              cluster.crashDelayMs(), request, () -> failure(request, "the process died", null));
        }
      }
    }
  }

  private MemberInput compute(MemberOutput.Decide request) {
    if (!cluster.simulatedPolicies().isCompilerAvailable() && !request.policies().isEmpty()) {
      return new MemberInput.DecisionFailed(request.requestId(), "the compiler failed", null, true);
    }
    try {
      if (!request.policies().equals(sources)) {
        decider = cluster.decider(cluster.simulatedPolicies().compile(request.policies()));
        sources = request.policies();
      }
      Decision decision = decider.decide(request.snapshot());
      return new MemberInput.Decided(request.requestId(), TransitionPlan.of(decision));
    } catch (PolicyException e) {
      return failure(request, e.problems().get(0), e.fileAmong(request.policies()));
    } catch (PolicyFailure e) {
      sources = null; // A session is unusable after a failure.
      return failure(request, e.getMessage(), e.file());
    }
  }

  private static MemberInput failure(MemberOutput.Decide request, String reason, String file) {
    return new MemberInput.DecisionFailed(request.requestId(), reason, file, false);
  }

  /**
   * Delivers the result of a decision after a delay, and checks that the member has not modified
   * the input CIB in the meantime.
   */
  private void respond(long delayMs, MemberOutput.Decide request, Supplier<MemberInput> result) {
    int revision = request.snapshot().cib().revision();
    after(
        delayMs,
        () -> {
          if (revision != request.snapshot().cib().revision()) {
            throw new InvariantViolation(
                service.instance() + " modified the status during a decision");
          }
          service.take(result.get());
        });
  }

  private void crash() {
    SimulatedMachine machine = service.machine();
    machine.log(() -> "crashed during a decision");
    service.kill();
    machine.power().after(RESTART_DELAY_MS, machine::start);
  }

  private void after(long delayMs, Runnable task) {
    service
        .machine()
        .power()
        .after(
            delayMs,
            () -> {
              if (service.alive()) {
                task.run();
              }
            });
  }
}
