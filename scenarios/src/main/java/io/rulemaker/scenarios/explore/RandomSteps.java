package io.rulemaker.scenarios.explore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.scenarios.Invariant;
import io.rulemaker.scenarios.invariant.ConvergedState;
import io.rulemaker.simulator.CibQueries;
import io.rulemaker.simulator.RandomChoices;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Generates the steps of one run, each of which is possible in the cluster's current state.
 *
 * <p>A run uses a random subset of the faults ("swarm testing"), which makes long sequences of
 * related faults far more likely than a uniform choice would.
 */
final class RandomSteps {
  private static final List<String> WAITS = List.of("10s", "30s", "1m", "2m");
  private static final List<String> SKIPS = List.of("5m", "16m", "1h", "24h");
  private static final int MAX_ATTEMPTS = 20;

  private final RandomChoices random;
  private final SearchSpace space;
  private final List<Fault> faults;

  private final Impairments impairments;

  /** The invariant at whose resources this run aims simultaneous faults; null if there is none. */
  private final Invariant target;

  private ConvergedState state;
  private int count;

  RandomSteps(RandomChoices random, SearchSpace space, Impairments impairments) {
    this.impairments = impairments;
    this.random = random;
    this.space = space;
    List<Fault> some = space.faults().stream().filter(fault -> random.percent(55)).toList();
    this.faults = some.isEmpty() ? space.faults() : some;
    boolean aims = !space.targets().isEmpty() && random.percent(60);
    this.target = aims ? random.pick(space.targets()) : null;
  }

  /** Returns the next step, or empty at the end of the run. */
  Optional<ObjectNode> next(ConvergedState current) {
    state = current;
    count++;
    if (count > space.steps()) {
      return Optional.empty();
    }
    if (count == space.steps() && count > 1 && space.faults().contains(Fault.WAIT)) {
      // End with a wait, to check that the last outage ends in time and the cluster stays idle.
      return Optional.of(step().put("wait", random.percent(2) ? "50m" : space.finalWait()));
    }
    ObjectNode clockStep = count == 1 && random.percent(75) ? skipTime() : null;
    if (clockStep != null) {
      return Optional.of(clockStep);
    }
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      ObjectNode step = target != null && random.percent(75) ? aimedStep() : randomStep();
      if (step != null) {
        return Optional.of(step);
      }
    }
    return Optional.empty();
  }

  private ObjectNode randomStep() {
    return random.percent(35) ? repair() : fault(random.pick(faults));
  }

  /**
   * Returns a step in which nodes that matter to the target fail together, so that its resources
   * are placed in one decision. If too many nodes are impaired for that, returns a repair.
   */
  private ObjectNode aimedStep() {
    List<String> nodes = aimedVictims();
    if (!mayFail(nodes)) {
      List<String> down = state.members().stream().filter(node -> !state.isUp(node)).toList();
      return down.isEmpty() ? repair() : onNodes("node-joined", down);
    }
    return switch (random.pick(faults)) {
      case POWER_LOSS -> onNodes("node-lost", nodes);
      case PARTITION -> nodes.containsAll(up()) ? null : onNodes("cut", nodes);
      case STANDBY -> onNodes("standby", nodes);
      default -> null;
    };
  }

  /**
   * Picks the nodes that run the target's resources or, to vary their placement, one of these nodes
   * and its neighbors in the failure domain.
   */
  private List<String> aimedVictims() {
    Set<String> hosts = new TreeSet<>();
    for (String resource : target.resources()) {
      CibQueries.primitives(state.observed().cib, resource)
          .forEach(primitive -> hosts.addAll(state.actual().nodesOf(primitive)));
    }
    List<String> nodes = shuffled(up().stream().filter(hosts::contains).toList());
    if (nodes.size() == 1 || (!nodes.isEmpty() && random.percent(40))) {
      String host = nodes.get(0);
      nodes = shuffled(up().stream().filter(node -> isNeighbor(node, host)).toList());
      nodes.add(0, host);
    }
    return nodes.subList(0, Math.min(nodes.size(), space.maxDown()));
  }

  /** Returns whether two nodes share the target's failure domain; without one, all nodes do. */
  private boolean isNeighbor(String node, String host) {
    String domain = target.attribute();
    return !node.equals(host)
        && (domain == null
            || Objects.equals(state.attribute(node, domain), state.attribute(host, domain)));
  }

  /**
   * Returns a step that sets all clocks forward, or null if time is irrelevant or a node is down. A
   * clock step can reach any time of the week, and is far cheaper than a wait, which simulates
   * heartbeats.
   */
  private ObjectNode skipTime() {
    if (!space.readsTime() || !up().equals(state.members())) {
      return null;
    }
    String duration = space.readsCalendar() ? random.between(1, 7 * 24) + "h" : random.pick(SKIPS);
    ObjectNode step = step();
    step.putObject("clock-step").<ObjectNode>set("node", names(up())).put("forward", duration);
    return step;
  }

  private ObjectNode waiting() {
    return step().put("wait", random.percent(5) ? "16m" : random.pick(WAITS));
  }

  /** Returns a step with the given fault, or null if the fault is not possible now. */
  private ObjectNode fault(Fault fault) {
    return switch (fault) {
      case POWER_LOSS -> onNodes("node-lost", victims());
      case REBOOT -> random.percent(30) ? onNodes("node-leaves", victim()) : rollingReboot();
      case PARTITION -> partition();
      case STANDBY ->
          onNodes("standby", victim().stream().filter(n -> !state.isStandby(n)).toList());
      case SERVICE_FAILURE -> serviceFailure();
      case OPERATION_FAILURE -> operationFailure();
      case ATTRIBUTE -> attribute();
      case CONNECTIVITY -> connectivityLoss();
      case WAIT -> random.percent(40) ? skipTime() : waiting();
    };
  }

  private ObjectNode rollingReboot() {
    List<String> nodes = shuffled(up().stream().filter(n -> mayFail(List.of(n))).toList());
    int maxNodes = Math.max(1, nodes.size() - 1);
    int size = random.percent(50) ? maxNodes : random.between(1, maxNodes + 1);
    return onNodes("node-reboots", nodes.subList(0, Math.min(size, nodes.size())));
  }

  private ObjectNode partition() {
    List<String> nodes = victims();
    List<String> others = up().stream().filter(node -> !nodes.contains(node)).toList();
    if (nodes.isEmpty() || others.isEmpty()) {
      return null;
    }
    if (others.size() == 1 || random.percent(75)) {
      return onNodes("cut", nodes);
    }
    ObjectNode step = step();
    step.putObject("cut").put("to", random.pick(others)).set("from", names(nodes));
    return step;
  }

  private ObjectNode connectivityLoss() {
    List<String> nodes = victim();
    if (nodes.isEmpty()) {
      return null;
    }
    ObjectNode loss =
        step().put("node", nodes.get(0)).put("resource", random.pick(space.connectivity()));
    return step().set("connectivity-lost", loss);
  }

  private ObjectNode serviceFailure() {
    ObjectNode instance = runningOn(up());
    if (instance == null) {
      return null;
    }
    if (state.observed().resource(instance.get("resource").asText()) != null) {
      // Omit the node unless the resource is cloned, so that the step stays valid during shrinking.
      instance.remove("node");
    }
    if (random.percent(30)) {
      instance.put("rc", ExitCode.ERROR);
    }
    return step().set("service-fails", instance.size() == 1 ? instance.get("resource") : instance);
  }

  /** Returns a step that breaks a service and makes one operation of its recovery fail. */
  private ObjectNode operationFailure() {
    ObjectNode instance = runningOn(victim());
    if (instance == null) {
      return null;
    }
    String node = instance.get("node").asText();
    boolean promoted =
        state.actual().promotedNodesOf(instance.get("resource").asText()).contains(node);
    List<String> operations =
        promoted ? List.of("start", "stop", "promote", "demote") : List.of("start", "stop");
    ObjectNode failure =
        instance.deepCopy().put("operation", random.pick(operations)).put("times", 1);
    ObjectNode step =
        step().set(random.percent(25) ? "operation-hangs" : "operation-fails", failure);
    return step.set("service-fails", instance.put("rc", ExitCode.ERROR));
  }

  /** Picks a service that runs on one of the nodes. Returns null if there is none. */
  private ObjectNode runningOn(List<String> nodes) {
    List<ObjectNode> instances = new ArrayList<>();
    for (String service : CibQueries.services(state.observed().cib)) {
      state.actual().nodesOf(service).stream()
          .filter(nodes::contains)
          .forEach(node -> instances.add(step().put("resource", service).put("node", node)));
    }
    return instances.isEmpty() ? null : random.pick(instances);
  }

  private ObjectNode attribute() {
    if (space.attributes().isEmpty() || up().isEmpty()) {
      return null;
    }
    Map.Entry<String, Set<String>> attribute =
        random.pick(List.copyOf(space.attributes().entrySet()));
    String name = attribute.getKey();
    String node = random.pick(up());
    ObjectNode change = step().put("node", node).put("name", name);
    if (random.percent(70) && !attribute.getValue().isEmpty()) {
      change.put("value", random.pick(List.copyOf(attribute.getValue())));
    } else if (random.percent(50)) {
      change.put("value", "unknown");
    }
    if (change.path("value").asText().equals(Objects.toString(state.attribute(node, name), ""))) {
      return null;
    }
    // Change the transient value if there is one, because it overrides the permanent value.
    boolean isTransient = NodeState.of(state.observed().cib, node).attribute(name) != null;
    return step().set(isTransient ? "attribute" : "node-attribute", change);
  }

  /** Returns a step that undoes a fault, or null if there is nothing to repair. */
  private ObjectNode repair() {
    List<ObjectNode> repairs = new ArrayList<>();
    for (String node : state.members()) {
      if (!state.isUp(node)) {
        repairs.add(step().put("node-joined", node));
      } else if (state.isStandby(node)) {
        repairs.add(step().put("online", node));
      } else if (impairments.isDisconnected(node)) {
        repairs.add(step().put("connectivity-restored", node));
      }
    }
    if (state.virtual().network().isCut()) {
      repairs.add(step().put("heal", "all"));
    }
    if (state.members().stream().anyMatch(node -> impairments.isFaulty(node, state))) {
      repairs.add(step().put("repair", "all").put("cleanup", "all"));
    }
    return repairs.isEmpty() ? null : random.pick(repairs);
  }

  /**
   * Picks a node that may fail within the limit, preferably one that runs a service. Returns an
   * empty list if there is none.
   */
  private List<String> victim() {
    List<String> nodes = up().stream().filter(node -> mayFail(List.of(node))).toList();
    List<String> busy = nodes.stream().filter(this::runsService).toList();
    List<String> preferred = busy.isEmpty() || random.percent(30) ? nodes : busy;
    return preferred.isEmpty() ? List.of() : List.of(random.pick(preferred));
  }

  private boolean runsService(String node) {
    return CibQueries.services(state.observed().cib).stream()
        .anyMatch(service -> state.actual().nodesOf(service).contains(node));
  }

  /** Picks one node, or sometimes several, that may fail together within the limit. */
  private List<String> victims() {
    List<String> nodes = new ArrayList<>();
    for (String node : shuffled(up())) {
      nodes.add(node);
      if (!mayFail(nodes)) {
        nodes.remove(node);
      } else if (random.percent(60)) {
        break;
      }
    }
    return nodes;
  }

  private boolean mayFail(List<String> nodes) {
    return impairments.admit(nodes, state);
  }

  private List<String> up() {
    return state.members().stream().filter(state::isUp).toList();
  }

  private List<String> shuffled(List<String> nodes) {
    List<String> copy = new ArrayList<>(nodes);
    for (int i = copy.size() - 1; i > 0; i--) {
      Collections.swap(copy, i, random.between(0, i));
    }
    return copy;
  }

  private static ObjectNode onNodes(String event, List<String> nodes) {
    return nodes.isEmpty() ? null : step().set(event, names(nodes));
  }

  /** Returns one name, or a list of several. */
  static JsonNode names(List<String> nodes) {
    ArrayNode list = JsonNodeFactory.instance.arrayNode();
    nodes.forEach(list::add);
    return nodes.size() == 1 ? list.get(0) : list;
  }

  private static ObjectNode step() {
    return JsonNodeFactory.instance.objectNode();
  }
}
