package io.rulemaker.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.rules.PolicySet;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scheduler orders the operations of different nodes by their time, in whole seconds. */
class MigrationOrderTest extends ControllerSteps {
  private Element configuration;
  private Element meta;
  private Element location;

  @BeforeEach
  void beginMigrationFromFirstToSecondNode() {
    cluster(false);
    run();
    configuration = controller.cib().child("configuration").copy();
    meta = configuration.child("resources").child("primitive").child("meta_attributes");
    meta.addPair("migrate", "allow-migrate", "true");
    location = configuration.child("constraints").add("rsc_location", "move");
    location.set("rsc", "db").set("node", "n2").set("score", "INFINITY");
    applyConfiguration();
  }

  @ParameterizedTest
  @ValueSource(longs = {0, -3_600_000})
  void stopsTargetOfAbandonedMigrationOnlyOnce(long clockStepMs) {
    meta.addPair("stop", "target-role", "Stopped");
    applyConfiguration();

    long secondMs = nowMs / 1000 * 1000;
    nowMs = secondMs;
    answer(open("migrate_to", "db"), OperationResult.done(0));
    nowMs += clockStepMs;
    run();
    assertTrue(nowMs - clockStepMs < secondMs + 1000, "both stops must end in the same second");

    applyConfiguration();
    assertEquals(List.of(), open);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, -3_600_000})
  void doesNotRestartResourceWhenTargetOfEarlierMigrationRejoins(long clockStepMs) {
    PerformOperation probe = loseAndRejoinTarget();

    nowMs += clockStepMs;
    answer(probe, expected(probe));

    applyConfiguration();
    assertEquals(List.of(), open);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, -3_600_000})
  void doesNotRestartResourceWhenNextLeaderReceivesProbeOfTarget(long clockOffsetMs) {
    PerformOperation probe = loseAndRejoinTarget();
    List<Element> states = controller.cib().child("status").copy().children("node_state");
    PolicySet policies = PolicySet.builtIn();
    Controller next =
        new Controller(
            new Planner(policies),
            policies,
            new Controller.Identity("next", "n2", 8),
            controller.cib().copy());

    Effects effects =
        next.step(
            List.of(
                new Event.MembershipChanged(
                    "n2", List.of("n1", "n2"), List.of(), List.of(), true, states),
                new Event.OperationFinished(probe.key(), "n2", probe.request(), expected(probe))),
            nowMs + clockOffsetMs);

    assertTrue(next.idle(), () -> effects.of(PerformOperation.class).toString());
  }

  /** Completes the migration, recovers the resource on its source, and returns the new probe. */
  private PerformOperation loseAndRejoinTarget() {
    run();
    step(lost("n2"));
    run();
    location.set("node", "n1");
    applyConfiguration();
    step(new Event.MembershipChanged("n1", List.of("n2"), List.of(), List.of(), true));
    return open("monitor", "db");
  }

  private void applyConfiguration() {
    step(new Event.ConfigurationChanged(configuration.copy(), "db was changed", null));
  }
}
