package io.rulemaker.fencing;

import io.rulemaker.engine.port.Clock;
import io.rulemaker.fencing.DeviceActions.Power;
import java.util.ArrayList;
import java.util.List;

/** Asks fence devices for the power state of their targets; switches nothing. */
public final class DeviceCheck {
  private static final long TIMEOUT_MS = 20_000;

  private final DeviceActions actions;
  private final DeviceTargets targets;

  public DeviceCheck(FenceAgents agents, Clock clock) {
    this(agents, clock, FencingPrecondition.NONE);
  }

  public DeviceCheck(FenceAgents agents, Clock clock, FencingPrecondition precondition) {
    this.actions = new DeviceActions(agents, clock, precondition);
    this.targets = new DeviceTargets(actions, clock);
  }

  /**
   * The answer of a device for a node.
   *
   * @param power UNKNOWN if the device gave no answer
   * @param problem why it gave none; empty if it did
   */
  public record Answer(String device, Power power, String problem) {
    /** Returns whether the answer proves that the device reaches the node. */
    public boolean proves() {
      return power != Power.UNKNOWN;
    }
  }

  /** Returns the answers of all devices that can fence a node; empty if there are none. */
  public List<Answer> ask(FencingConfiguration configured, String node) {
    List<Answer> answers = new ArrayList<>();
    for (FenceDevice device : configured.devices()) {
      if (targets.reaches(device, node).join()) {
        DeviceActions.Result result = actions.perform(device, "status", node, TIMEOUT_MS).join();
        Power power = DeviceActions.power(result);
        answers.add(new Answer(device.id(), power, power == Power.UNKNOWN ? result.reason() : ""));
      }
    }
    return answers;
  }
}
