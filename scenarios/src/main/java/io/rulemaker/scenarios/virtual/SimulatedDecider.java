package io.rulemaker.scenarios.virtual;

import io.rulemaker.controller.Controller;
import io.rulemaker.controller.TransitionPlan;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.Scheduler;
import java.util.function.Supplier;

/** Simulates the thread on which a service computes decisions while its member keeps running. */
record SimulatedDecider(SimulatedService service, Controller.Decider decider) {
  private static final long TIMEOUT_MS = 10_000;

  /** The delay after which the service manager restarts a service that has crashed. */
  private static final long RESTART_DELAY_MS = 1_000;

  /** Starts a decision. {@link SimulatedPolicies} determines whether it succeeds or fails. */
  void decide(MemberOutput.Decide request) {
    VirtualCluster cluster = service.machine().cluster();
    switch (cluster.simulatedPolicies().next(request.policies())) {
      case DECIDES -> respond(cluster.beginDecision(), request, () -> compute(request));
      case FAILS ->
          respond(cluster.beginDecision(), request, () -> failure(request, "a rule failed"));
      case HANGS -> respond(TIMEOUT_MS, request, () -> failure(request, "the decision timed out"));
      case KILLS -> after(cluster.crashDelayMs(), this::crash);
    }
  }

  private MemberInput compute(MemberOutput.Decide request) {
    PolicySet rules = service.machine().cluster().simulatedPolicies().written(request.policies());
    Controller.Decider chosen = rules == null ? decider : new Scheduler(rules)::schedule;
    try {
      return new MemberInput.Decided(
          request.requestId(), TransitionPlan.of(chosen.decide(request.snapshot())));
    } catch (PolicyFailure e) {
      return failure(request, e.getMessage());
    }
  }

  private static MemberInput failure(MemberOutput.Decide request, String reason) {
    return new MemberInput.DecisionFailed(request.requestId(), reason);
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
