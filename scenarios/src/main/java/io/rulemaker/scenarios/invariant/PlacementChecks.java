package io.rulemaker.scenarios.invariant;

import io.rulemaker.scenarios.Check;
import io.rulemaker.scenarios.Invariant;
import io.rulemaker.scenarios.Invariant.Apart;
import io.rulemaker.scenarios.Invariant.OnlyOn;
import io.rulemaker.scenarios.Invariant.Together;
import io.rulemaker.simulator.CibQueries;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Checks the invariants that restrict where resources run. Nodes that the leader cannot reach are
 * ignored, because it can neither read their attributes nor stop their resources.
 */
record PlacementChecks(ConvergedState state) {

  /** Checks an invariant. Returns empty if it holds or is not about placement. */
  Optional<Check> check(Invariant invariant) {
    if (invariant instanceof Apart apart) {
      return check(apart);
    }
    if (invariant instanceof Together together) {
      return check(together);
    }
    return invariant instanceof OnlyOn onlyOn ? check(onlyOn) : Optional.empty();
  }

  private Optional<Check> check(Apart apart) {
    if (apart.resources().size() == 1) {
      return checkInstances(apart, apart.resources().get(0));
    }
    Map<String, List<String>> byPlace = new TreeMap<>();
    for (String resource : apart.resources()) {
      for (String place : places(resource, apart.attribute())) {
        byPlace.computeIfAbsent(place, key -> new ArrayList<>()).add(resource);
      }
    }
    String expected =
        "at most %s of %s per %s"
            .formatted(apart.max(), String.join(", ", apart.resources()), kind(apart));
    return byPlace.entrySet().stream()
        .filter(place -> place.getValue().size() > apart.max())
        .map(place -> String.join(", ", place.getValue()) + " run " + place.getKey())
        .map(actual -> Check.failed(apart.source().line(), expected, actual))
        .findFirst();
  }

  /** Counts the instances of a clone. The members of a cloned group are counted separately. */
  private Optional<Check> checkInstances(Apart apart, String clone) {
    for (String primitive : CibQueries.primitives(state.observed().cib, clone)) {
      List<String> places =
          state.actual().instancesOf(primitive, service -> true).stream()
              .filter(state::isOnline)
              .map(node -> place(node, apart.attribute()))
              .filter(Objects::nonNull)
              .toList();
      for (String place : places) {
        int count = Collections.frequency(places, place);
        if (count > apart.max()) {
          return Optional.of(
              Check.failed(
                  apart.source().line(),
                  "at most %s of the instances of %s per %s"
                      .formatted(apart.max(), clone, kind(apart)),
                  "%s instances of %s run %s".formatted(count, primitive, place)));
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Check> check(Together together) {
    Set<String> shared = new TreeSet<>();
    together.partners().forEach(partner -> shared.addAll(places(partner, together.attribute())));
    String expected =
        "%s shares a %s with %s"
            .formatted(
                together.resource(), kind(together), String.join(" or ", together.partners()));
    for (String node : nodes(together.resource(), false)) {
      String place = place(node, together.attribute());
      if (place == null || !shared.contains(place)) {
        String actual = "%s runs on %s without a partner".formatted(together.resource(), node);
        return Optional.of(Check.failed(together.source().line(), expected, actual));
      }
    }
    return Optional.empty();
  }

  private Optional<Check> check(OnlyOn rule) {
    String subject = rule.resource() + (rule.promoted() ? " is promoted" : " runs");
    for (String node : nodes(rule.resource(), rule.promoted())) {
      String value = rule.attribute() == null ? null : state.attribute(node, rule.attribute());
      boolean listed = rule.nodes().isEmpty() || rule.nodes().contains(node);
      if (!listed || (rule.attribute() != null && !allows(rule, value))) {
        String detail =
            !listed
                ? ""
                : ", where " + rule.attribute() + (value == null ? " is not set" : "=" + value);
        return Optional.of(
            Check.failed(
                rule.source().line(),
                subject + " only on " + describe(rule),
                subject + " on " + node + detail));
      }
    }
    return Optional.empty();
  }

  private static boolean allows(OnlyOn rule, String value) {
    if (value == null || (!rule.values().isEmpty() && !rule.values().contains(value))) {
      return false;
    }
    try {
      return (rule.min() == null || new BigDecimal(value).doubleValue() >= rule.min())
          && (rule.max() == null || new BigDecimal(value).doubleValue() <= rule.max());
    } catch (NumberFormatException e) {
      return false;
    }
  }

  private static String describe(OnlyOn rule) {
    String nodes = rule.nodes().isEmpty() ? "nodes" : String.join(", ", rule.nodes());
    if (rule.attribute() == null) {
      return nodes;
    }
    return nodes
        + " with "
        + rule.attribute()
        + (rule.values().isEmpty() ? "" : "=" + String.join(" or ", rule.values()))
        + bound(" >= ", rule.min())
        + bound(rule.min() == null ? " <= " : " and <= ", rule.max());
  }

  private static String bound(String operator, Double limit) {
    return limit == null
        ? ""
        : operator + BigDecimal.valueOf(limit).stripTrailingZeros().toPlainString();
  }

  private static String kind(Invariant invariant) {
    return Objects.requireNonNullElse(invariant.attribute(), "node");
  }

  private Set<String> places(String resource, String attribute) {
    return nodes(resource, false).stream()
        .map(node -> place(node, attribute))
        .filter(Objects::nonNull)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns "on n1" or "in rack a", or null if the node does not have the attribute. */
  private String place(String node, String attribute) {
    if (attribute == null) {
      return "on " + node;
    }
    String value = state.attribute(node, attribute);
    return value == null ? null : "in " + attribute + " " + value;
  }

  /** Returns the online nodes on which any part of a resource runs. */
  private Set<String> nodes(String resource, boolean promoted) {
    Function<String, Set<String>> locate =
        promoted ? state.actual()::promotedNodesOf : state.actual()::nodesOf;
    return CibQueries.primitives(state.observed().cib, resource).stream()
        .flatMap(primitive -> locate.apply(primitive).stream())
        .filter(state::isOnline)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
