package io.rulemaker.harness.sim;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.WorkingCopy;
import io.rulemaker.controller.Controller;
import io.rulemaker.controller.Planner;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.simulator.InvariantViolation;

/**
 * Runs the scheduler on an incrementally updated copy of the CIB, as a worker process does, and
 * checks that the copy equals the original. This detects an element shared between two documents,
 * whose changes the copy would miss.
 */
final class MirroredDecider implements Controller.Decider {
  private final WorkingCopy mirror = new WorkingCopy();
  private final Planner planner;

  MirroredDecider(PolicySet policies) {
    this.planner = new Planner(policies);
  }

  @Override
  public Decision decide(ClusterSnapshot snapshot) {
    Element copy = mirror.resetTo(snapshot.cib());
    if (!CibWriter.write(copy).equals(CibWriter.write(snapshot.cib()))) {
      throw new InvariantViolation("the worker's copy of the CIB differs from the leader's CIB");
    }
    return planner.decide(new ClusterSnapshot(copy, snapshot.now()));
  }
}
