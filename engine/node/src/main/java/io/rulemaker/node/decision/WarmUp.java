package io.rulemaker.node.decision;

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
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.SchedulerSession;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/**
 * Warms up the scheduler before this node joins the cluster, by simulating a small cluster that
 * starts, loses a node and recovers. Without a warm-up, the first decision would have to load the
 * rules and classes, which can take longer than the failure timeout.
 */
public final class WarmUp {
  private static final int MAX_EVENTS = 500;

  private final Controller controller;
  private final Queue<Event> events = new ArrayDeque<>();
  private long nowMs = 1_735_689_600_000L;

  private WarmUp(Controller controller) {
    this.controller = controller;
  }

  /**
   * Runs the simulation. There is no deadline, so the policies must be known to terminate promptly.
   */
  public static void run(PolicySet policies) {
    Element cib;
    try (InputStream cluster = WarmUp.class.getResourceAsStream("/io/rulemaker/node/warm-up.xml")) {
      cib = CibReader.read(cluster, "warm-up.xml");
      SchemaUpgrade.upgrade(cib, notice -> {});
    } catch (IOException | CibException e) {
      throw new IllegalStateException("cannot read a bundled resource", e);
    }
    Controller.Identity identity = new Controller.Identity("warm-up", "one", 1);
    Controller.Decider decider = new SchedulerSession(new Scheduler(policies))::decide;
    new WarmUp(new Controller(decider, PolicySet.builtIn(), identity, cib)).simulate();
  }

  private void simulate() {
    events.add(
        new Event.MembershipChanged("one", List.of("one", "two"), List.of(), List.of(), true));
    converge();
    events.add(new Event.MembershipChanged("one", List.of(), List.of("two"), List.of(), true));
    converge();
  }

  private void converge() {
    for (int i = 0; i < MAX_EVENTS && !events.isEmpty(); i++) {
      nowMs += 100;
      for (Effect effect : controller.step(events.remove(), nowMs).all()) {
        perform(effect);
      }
    }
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
