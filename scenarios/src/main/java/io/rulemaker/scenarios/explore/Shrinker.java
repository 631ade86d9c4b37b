package io.rulemaker.scenarios.explore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.cib.value.Durations;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Shrinks the steps of a failing run until no step, pair of steps, action or node can be removed,
 * and no wait can be shortened.
 */
final class Shrinker {
  private static final String REBOOTS = "node-reboots";
  private static final List<String> WAITS = List.of("10s", "1m", "5m", "11m", "16m", "31m");

  private final List<Fault> faults;
  private final Function<List<ObjectNode>, Optional<List<ObjectNode>>> reproduce;
  private final Set<List<ObjectNode>> tried = new HashSet<>();

  /**
   * Creates a shrinker.
   *
   * @param faults the kinds of faults that a simpler step may use
   * @param reproduce runs steps and returns those up to the failure; empty if the failure does not
   *     recur
   */
  Shrinker(List<Fault> faults, Function<List<ObjectNode>, Optional<List<ObjectNode>>> reproduce) {
    this.faults = faults;
    this.reproduce = reproduce;
  }

  /** Returns the simplest sequence of steps found that causes the same failure. */
  List<ObjectNode> shrink(List<ObjectNode> failing) {
    List<ObjectNode> best = failing;
    for (var next = smaller(best); next.isPresent(); next = smaller(best)) {
      best = next.get();
    }
    return best;
  }

  private Optional<List<ObjectNode>> smaller(List<ObjectNode> steps) {
    for (List<ObjectNode> candidate : candidates(steps)) {
      Optional<List<ObjectNode>> failing =
          tried.add(candidate) ? reproduce.apply(candidate) : Optional.empty();
      if (failing.isPresent()) {
        return failing;
      }
    }
    return Optional.empty();
  }

  /** Returns the simplifications of the steps, most aggressive first. */
  private List<List<ObjectNode>> candidates(List<ObjectNode> steps) {
    List<List<ObjectNode>> all = new ArrayList<>();
    for (int size = Math.max(1, steps.size() / 2); size > 0; size /= 2) {
      for (int from = 0; from + size <= steps.size(); from += size) {
        all.add(without(steps, from, from + size));
      }
    }
    // A fault and its repair can only be removed or replaced together.
    for (int second = 1; second < steps.size(); second++) {
      for (int first = 0; first < second; first++) {
        all.add(without(without(steps, second, second + 1), first, first + 1));
        ObjectNode reboot = asReboot(steps.get(first), steps.get(second));
        if (reboot != null) {
          all.add(without(with(steps, second, reboot), first, first + 1));
        }
      }
    }
    for (int i = 0; i < steps.size(); i++) {
      for (ObjectNode simpler : simplifications(steps.get(i))) {
        all.add(with(steps, i, simpler));
      }
    }
    return all;
  }

  /**
   * Returns a rolling reboot that the shrinker can try in place of two steps, or null if there is
   * none.
   */
  private ObjectNode asReboot(ObjectNode first, ObjectNode second) {
    List<String> nodes = new ArrayList<>(Impairments.names(second.path("node-joined")));
    if (first.has(REBOOTS) && second.has(REBOOTS)) {
      nodes.addAll(Impairments.names(first.get(REBOOTS)));
      nodes.addAll(Impairments.names(second.get(REBOOTS)));
    }
    return nodes.isEmpty() || !faults.contains(Fault.REBOOT)
        ? null
        : second.objectNode().set(REBOOTS, RandomSteps.names(nodes));
  }

  private static List<ObjectNode> with(List<ObjectNode> steps, int index, ObjectNode step) {
    List<ObjectNode> changed = new ArrayList<>(steps);
    changed.set(index, step);
    return changed;
  }

  private static List<ObjectNode> without(List<ObjectNode> steps, int from, int to) {
    List<ObjectNode> rest = new ArrayList<>(steps);
    rest.subList(from, to).clear();
    return rest;
  }

  private static List<ObjectNode> simplifications(ObjectNode step) {
    List<ObjectNode> all = new ArrayList<>();
    for (Map.Entry<String, JsonNode> action : step.properties()) {
      String key = action.getKey();
      if (step.size() > 1) {
        all.add(step.deepCopy().without(key));
      }
      if (action.getValue() instanceof ArrayNode names && names.size() > 1) {
        for (int i = 0; i < names.size(); i++) {
          ArrayNode fewer = names.deepCopy();
          fewer.remove(i);
          all.add(step.deepCopy().set(key, fewer.size() == 1 ? fewer.get(0) : fewer));
        }
      }
    }
    if (step.size() == 1 && step.has("clock-step")) {
      WAITS.forEach(wait -> all.add(step.objectNode().put("wait", wait)));
    }
    long waitMs = step.has("wait") ? Durations.intervalMs(step.get("wait").asText()) : 0;
    WAITS.stream()
        .filter(shorter -> Durations.intervalMs(shorter) < waitMs)
        .forEach(shorter -> all.add(step.deepCopy().put("wait", shorter)));
    return all;
  }
}
