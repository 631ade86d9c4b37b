package io.rulemaker.fencing;

import io.rulemaker.controller.port.Clock;
import io.rulemaker.fencing.DeviceActions.Power;
import io.rulemaker.scheduler.fence.FencingLevel;
import java.util.ArrayList;
import java.util.List;

/** Queries fence devices for the power state of their targets, without changing it. */
public final class DeviceCheck {
  private static final long TIMEOUT_MS = 20_000;

  private final DeviceActions actions;
  private final DeviceTargets targets;

  public DeviceCheck(FenceAgents agents, Clock clock, FencingPrecondition precondition) {
    this.actions = new DeviceActions(agents, clock, precondition);
    this.targets = new DeviceTargets(actions, clock);
  }

  /**
   * The result of querying a device about a node.
   *
   * @param power the power state; UNKNOWN if the device did not report it
   * @param problem why the device cannot be relied on for this node; empty if it can
   */
  public record Answer(String device, Power power, String problem) {
    /** Returns whether the result confirms that the device can fence the node. */
    public boolean proves() {
      return problem.isEmpty();
    }
  }

  /**
   * Queries the devices that would be used to fence a node. Returns an empty list if there are
   * none.
   *
   * @param online whether the node is known to be running
   * @param nodes all nodes that need a fence device; used to detect two nodes that map to the same
   *     plug
   */
  public List<Answer> ask(
      FencingConfiguration configured, String node, boolean online, List<String> nodes) {
    List<Answer> answers = new ArrayList<>();
    for (FenceDevice device : configured.devices()) {
      if (!isCandidate(configured, device, node)) {
        continue;
      }
      DeviceTargets.FencingCapability capability = targets.capability(device, node).join();
      if (capability.reaches()) {
        Answer answer = ask(device, node, online);
        String other =
            answer.proves() ? findConflictingNode(configured, device, node, nodes) : null;
        String conflict =
            "it addresses the same machine for '%s'; fix its pcmk_host_list, pcmk_host_map or plug"
                .formatted(other);
        answers.add(other == null ? answer : new Answer(device.id(), answer.power(), conflict));
      } else if (!capability.problem().isEmpty()) {
        answers.add(new Answer(device.id(), Power.UNKNOWN, capability.problem()));
      }
    }
    return answers;
  }

  /**
   * Returns whether the answers confirm that the node can be fenced. This requires all devices of
   * one fencing level or, if the node has no levels, any one device.
   */
  public static boolean proves(FencingConfiguration configured, String node, List<Answer> answers) {
    List<String> proven = answers.stream().filter(Answer::proves).map(Answer::device).toList();
    List<FencingLevel> levels = configured.levels(node);
    return levels.isEmpty()
        ? !proven.isEmpty()
        : levels.stream().anyMatch(level -> proven.containsAll(level.devices()));
  }

  private static boolean isCandidate(
      FencingConfiguration configured, FenceDevice device, String node) {
    List<FencingLevel> levels = configured.levels(node);
    return levels.isEmpty()
        ? !device.isHeuristic()
        : levels.stream().anyMatch(level -> level.devices().contains(device.id()));
  }

  private Answer ask(FenceDevice device, String node, boolean online) {
    if (GlueAgents.contactsDevice(device.agent())) {
      // For a cluster-glue plugin, "status" only tests the connection to the device.
      String problem = actions.perform(device, "status", node, TIMEOUT_MS).join().reason();
      return new Answer(device.id(), Power.UNKNOWN, problem);
    }
    if (!actions.offers(device, "status").join() || !device.actionName("status").equals("status")) {
      String problem = "it cannot report the state of a node; test it with 'rulemaker fence node'";
      return new Answer(device.id(), Power.UNKNOWN, problem);
    }
    DeviceActions.Result result = actions.perform(device, "status", node, TIMEOUT_MS).join();
    Power power = DeviceActions.power(result);
    String problem = power == Power.UNKNOWN ? result.reason() : "";
    if (power == Power.OFF && online) {
      problem =
          actions.unfences(device).join()
              ? "the node is online but not unfenced; check the meta attribute provides=unfencing"
              : "it reports the node as off although it is online; it may address another machine";
    }
    return new Answer(device.id(), power, problem);
  }

  /**
   * Returns another node that the device maps to the same machine as {@code node}, or null if there
   * is none.
   */
  private String findConflictingNode(
      FencingConfiguration configured, FenceDevice device, String node, List<String> nodes) {
    String address = actions.address(device, node).join();
    for (String other : nodes) {
      if (!other.equals(node)
          && isCandidate(configured, device, other)
          && address.equalsIgnoreCase(actions.address(device, other).join())
          && targets.reaches(device, other).join()) {
        return other;
      }
    }
    return null;
  }
}
