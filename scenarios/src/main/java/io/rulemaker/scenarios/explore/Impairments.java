package io.rulemaker.scenarios.explore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.cib.value.Score;
import io.rulemaker.scenarios.invariant.ConvergedState;
import io.rulemaker.scheduler.model.Node;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Limits how many nodes of a run are down, isolated, in standby or faulty at the same time. Without
 * a limit, the shortest way to any outage would be to power off the whole cluster.
 */
final class Impairments {
  private final int maxDown;

  /** The nodes that were isolated, until the network heals. */
  private final Set<String> isolated = new HashSet<>();

  /** The nodes on which an operation was made to fail, until the agent is repaired. */
  private final Set<String> faulty = new HashSet<>();

  /** The nodes that lost a link or their ping targets, until their connectivity is restored. */
  private final Set<String> disconnected = new HashSet<>();

  Impairments(int maxDown) {
    this.maxDown = maxDown;
  }

  /** Returns whether a step keeps the number of impaired nodes within the limit. */
  boolean admit(ObjectNode step, ConvergedState state) {
    List<String> victims = new ArrayList<>(isolatedBy(step));
    victims.addAll(madeFaultyBy(step));
    victims.addAll(nodesIn(step.path("connectivity-lost")));
    Stream.of("node-lost", "node-leaves", "standby")
        .forEach(k -> victims.addAll(names(step.path(k))));
    return (victims.isEmpty() || admit(victims, state))
        && names(step.path("node-reboots")).stream().allMatch(n -> admit(List.of(n), state));
  }

  /** Returns whether the number of impaired nodes stays within the limit if these nodes fail. */
  boolean admit(List<String> nodes, ConvergedState state) {
    return state.members().stream().filter(n -> nodes.contains(n) || isImpaired(n, state)).count()
        <= maxDown;
  }

  /** Records the effects of a step that the cluster's state does not show. */
  void record(ObjectNode step) {
    if (step.has("heal")) {
      isolated.clear();
    }
    if (step.has("repair")) {
      faulty.clear();
    }
    isolated.removeAll(names(step.path("node-joined")));
    isolated.removeAll(names(step.path("node-reboots")));
    isolated.addAll(isolatedBy(step));
    faulty.addAll(madeFaultyBy(step));
    disconnected.removeAll(nodesIn(step.path("connectivity-restored")));
    disconnected.addAll(nodesIn(step.path("connectivity-lost")));
  }

  /** Returns whether a node has lost a link or its ping targets. */
  boolean isDisconnected(String node) {
    return disconnected.contains(node);
  }

  /**
   * Returns whether a node has an injected agent fault or an infinite fail count. Either can keep a
   * resource off the node.
   */
  boolean isFaulty(String name, ConvergedState state) {
    Node node = state.observed().nodes.named(name);
    return faulty.contains(name)
        || (node != null
            && node.attributes.entrySet().stream()
                .filter(attribute -> attribute.getKey().startsWith("fail-count-"))
                .anyMatch(count -> Score.parse(count.getValue()).orElse(0) >= Score.INFINITY));
  }

  private boolean isImpaired(String node, ConvergedState state) {
    return !state.isUp(node)
        || isolated.contains(node)
        || isDisconnected(node)
        || state.isStandby(node)
        || isFaulty(node, state);
  }

  private static List<String> isolatedBy(ObjectNode step) {
    JsonNode cut = step.path("cut");
    return names(cut.isObject() ? cut.path("from") : cut);
  }

  private static List<String> nodesIn(JsonNode event) {
    return names(event.isObject() ? event.path("node") : event);
  }

  private static List<String> madeFaultyBy(ObjectNode step) {
    return names(
        step.path(step.has("operation-hangs") ? "operation-hangs" : "operation-fails")
            .path("node"));
  }

  /** Returns the names in a value that is one name, a list of names, or absent. */
  static List<String> names(JsonNode value) {
    List<String> names = new ArrayList<>();
    value.forEach(name -> names.add(name.asText()));
    return value.isTextual() ? List.of(value.asText()) : names;
  }
}
