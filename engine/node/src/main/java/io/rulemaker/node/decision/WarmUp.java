package io.rulemaker.node.decision;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.controller.Controller;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.node.decision.DecisionTask.Outcome;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Function;

/**
 * Warms up the controller in this process and the scheduler in the worker process, by simulating a
 * small cluster that starts, loses a node and recovers. Without a warm-up, a new leader would have
 * to load the rules and classes, which can take longer than the failure timeout.
 */
final class WarmUp {
  private static final int MAX_EVENTS = 500;

  private final Function<ClusterSnapshot, Outcome> scheduler;
  private final Controller controller;
  private final Queue<Event> events = new ArrayDeque<>();
  private long nowMs = 1_735_689_600_000L;

  private ClusterSnapshot requested;

  private WarmUp(Function<ClusterSnapshot, Outcome> scheduler, Element cib) {
    Controller.Decider later =
        snapshot -> {
          requested = snapshot;
          return null;
        };
    Controller.Identity identity = new Controller.Identity("warm-up", "one", 1);
    this.scheduler = scheduler;
    this.controller = new Controller(later, PolicySet.builtIn(), identity, cib);
  }

  /** Runs the simulation. Returns the reason why a decision failed, or null if none did. */
  static String run(Function<ClusterSnapshot, Outcome> scheduler) {
    Element cib;
    try (InputStream cluster = WarmUp.class.getResourceAsStream("/io/rulemaker/node/warm-up.xml")) {
      cib = CibReader.read(cluster, "warm-up.xml");
      SchemaUpgrade.upgrade(cib, notice -> {});
    } catch (IOException | CibException e) {
      throw new IllegalStateException("cannot read a bundled resource", e);
    }
    Cibs.observe(cib); // The service itself reads fence devices with the scheduler's readers.
    return new WarmUp(scheduler, cib).simulate();
  }

  private String simulate() {
    List<String> both = List.of("one", "two");
    String problem = converge(new Event.MembershipChanged("one", both, List.of(), List.of(), true));
    return problem != null
        ? problem
        : converge(new Event.MembershipChanged("one", List.of(), List.of("two"), List.of(), true));
  }

  private String converge(Event first) {
    events.add(first);
    for (int i = 0; i < MAX_EVENTS && !events.isEmpty(); i++) {
      nowMs += 100;
      controller.step(events.remove(), nowMs).all().forEach(this::perform);
      while (controller.decides()) {
        Outcome outcome = scheduler.apply(requested);
        if (outcome.plan() == null) {
          return outcome.failure();
        }
        controller.decided(outcome.plan()).all().forEach(this::perform);
      }
    }
    return null;
  }

  private void perform(Effect effect) {
    if (effect instanceof Effect.PerformOperation operation) {
      OperationRequest request = operation.request();
      boolean probe = request.probes();
      events.add(
          new Event.OperationFinished(
              operation.key(),
              operation.node(),
              request,
              OperationResult.done(probe ? ExitCode.NOT_RUNNING : ExitCode.OK)));
    } else if (effect instanceof Effect.FenceNode operation) {
      events.add(
          new Event.FencingFinished(
              operation.key(),
              operation.request(),
              new FencingResult(FencingResult.Outcome.DONE, "", "warm-up")));
    }
  }
}
