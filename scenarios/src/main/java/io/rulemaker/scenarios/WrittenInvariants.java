package io.rulemaker.scenarios;

import static java.util.Objects.requireNonNullElse;

import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.common.yaml.YamlFile;
import io.rulemaker.scenarios.Invariant.Source;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The {@code invariants} section of a scenario, as written in the YAML file. */
record WrittenInvariants(
    boolean noOscillation,
    boolean noNeedlessOutage,
    List<String> mayStop,
    List<String> mustRun,
    Map<String, Duration> maxDowntime,
    List<Apart> apart,
    List<Together> together,
    List<OnlyOn> onlyOn,
    List<OnlyOn> promotedOnlyOn) {

  record Apart(List<String> resources, String by, Integer max) {
    Invariant toInvariant(Position at) throws YamlException {
      int limit = requireNonNullElse(max, 1);
      at.require(limit >= 1, "'max' must be at least 1");
      at.require(
          resources.size() == 1 || resources.stream().distinct().count() > limit,
          "'resources' must list more than " + limit + ", or the invariant cannot fail");
      return new Invariant.Apart(at.source(), resources, by, limit);
    }
  }

  record Together(String resource, List<String> with, String by) {
    Invariant toInvariant(Position at) throws YamlException {
      at.require(resource != null && !with.isEmpty(), "'resource' and 'with' are required");
      at.require(!with.contains(resource), "'with' must not list the resource itself");
      return new Invariant.Together(at.source(), resource, with, by);
    }
  }

  record OnlyOn(
      String resource,
      List<String> nodes,
      String attribute,
      List<String> value,
      Double min,
      Double max) {
    Invariant toInvariant(Position at, boolean promoted) throws YamlException {
      at.require(resource != null, "'resource' is required");
      at.require(attribute != null || !nodes.isEmpty(), "specify 'nodes' or 'attribute'");
      at.require(
          attribute != null || (value.isEmpty() && min == null && max == null),
          "'value', 'min' and 'max' require 'attribute'");
      return new Invariant.OnlyOn(
          at.source(), resource, promoted, nodes, attribute, value, min, max);
    }
  }

  /** A position in a YAML file, as a JSON pointer. */
  record Position(String file, YamlFile yaml, String pointer) {
    Position child(Object key) {
      return new Position(file, yaml, pointer + "/" + key);
    }

    Source source() {
      return new Source(file, yaml.line(pointer));
    }

    boolean isAbsent() {
      return !yaml.has(pointer);
    }

    void require(boolean condition, String problem) throws YamlException {
      if (!condition) {
        throw yaml.error(pointer, problem);
      }
    }
  }

  /** Returns the invariants of this section, including the defaults that it does not turn off. */
  List<Invariant> toInvariants(Position at) throws YamlException {
    List<Invariant> all = defaults(at);
    for (Map.Entry<String, Duration> limit : maxDowntime.entrySet()) {
      Position entry = at.child("max-downtime").child(limit.getKey());
      entry.require(limit.getValue() != null, "a duration such as 30s is required");
      all.add(
          new Invariant.MaxDowntime(entry.source(), limit.getKey(), limit.getValue().toMillis()));
    }
    for (int i = 0; i < apart.size(); i++) {
      all.add(apart.get(i).toInvariant(at.child("apart").child(i)));
    }
    for (int i = 0; i < together.size(); i++) {
      all.add(together.get(i).toInvariant(at.child("together").child(i)));
    }
    for (int i = 0; i < onlyOn.size(); i++) {
      all.add(onlyOn.get(i).toInvariant(at.child("only-on").child(i), false));
    }
    for (int i = 0; i < promotedOnlyOn.size(); i++) {
      all.add(promotedOnlyOn.get(i).toInvariant(at.child("promoted-only-on").child(i), true));
    }
    return all;
  }

  private List<Invariant> defaults(Position at) throws YamlException {
    List<Invariant> all = new ArrayList<>();
    Position oscillation = at.child("no-oscillation");
    if (noOscillation || oscillation.isAbsent()) {
      all.add(new Invariant.NoOscillation(oscillation.source()));
    }
    Position outage = at.child("no-needless-outage");
    if (noNeedlessOutage || outage.isAbsent()) {
      all.add(new Invariant.NoNeedlessOutage(outage.source(), mayStop, mustRun));
    } else {
      outage.require(
          mayStop.isEmpty() && mustRun.isEmpty(),
          "'may-stop' and 'must-run' have no effect if 'no-needless-outage' is false");
    }
    at.child("must-run")
        .require(
            mustRun.stream().noneMatch(mayStop::contains),
            "a resource cannot be listed under both 'may-stop' and 'must-run'");
    return all;
  }
}
