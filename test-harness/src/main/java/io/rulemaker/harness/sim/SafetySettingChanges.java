package io.rulemaker.harness.sim;

import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.VirtualCluster;
import java.util.List;

/**
 * Changes {@code no-quorum-policy}, {@code requires} and {@code stonith-enabled} during the faults.
 * No change weakens what the checkers expect of a run: fencing is only switched on and off in a
 * cluster that began without it.
 */
record SafetySettingChanges(
    VirtualCluster cluster, SimulatedOperator operator, RandomFaults faults, RandomChoices random) {

  /** Schedules changes within a period in ms, in a quarter of the runs. */
  void plan(long withinMs) {
    for (int i = random.percent(25) ? random.between(1, 4) : 0; i > 0; i--) {
      cluster.time().after(random.skewedLow(0, withinMs), this::changeAny);
    }
  }

  private void changeAny() {
    faults.record("change of a safety setting");
    if (!cluster.fences() && random.percent(60)) {
      boolean enabled = random.percent(70);
      operator.edit("stonith-enabled=" + enabled, edit -> setFencing(edit, enabled));
    } else if (random.percent(50)) {
      String policy = random.pick(List.of("stop", "freeze", "demote"));
      operator.edit(
          "no-quorum-policy=" + policy, edit -> edit.property("no-quorum-policy", policy));
    } else {
      String requires = random.pick(List.of("fencing", cluster.fences() ? "unfencing" : "quorum"));
      operator.edit(
          "requires=" + requires,
          edit -> {
            if (edit.tree().findResource("p1") != null) {
              edit.meta("p1", "requires", requires);
            }
          });
    }
  }

  private static void setFencing(ConfigurationEdit edit, boolean enabled) {
    edit.property("stonith-enabled", Boolean.toString(enabled));
    if (edit.tree().findResource("fencing") == null) {
      edit.result()
          .getOrCreateChild("resources")
          .add("primitive", "fencing")
          .set("class", "stonith")
          .set("type", "fence_sim")
          .getOrCreateChild("operations")
          .add("op", "fencing-monitor")
          .set("name", "monitor")
          .set("interval", "60s");
    }
  }
}
