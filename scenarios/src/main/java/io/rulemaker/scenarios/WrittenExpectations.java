package io.rulemaker.scenarios;

import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.common.yaml.YamlFile;
import io.rulemaker.scenarios.Expectation.Because;
import io.rulemaker.scenarios.Expectation.Believed;
import io.rulemaker.scenarios.Expectation.Disabled;
import io.rulemaker.scenarios.Expectation.Done;
import io.rulemaker.scenarios.Expectation.FailCount;
import io.rulemaker.scenarios.Expectation.Fenced;
import io.rulemaker.scenarios.Expectation.Flagged;
import io.rulemaker.scenarios.Expectation.NodeState;
import io.rulemaker.scenarios.Expectation.NotBefore;
import io.rulemaker.scenarios.Expectation.NotDone;
import io.rulemaker.scenarios.Expectation.NothingMoved;
import io.rulemaker.scenarios.Expectation.Order;
import io.rulemaker.scenarios.Expectation.Placement;
import io.rulemaker.scenarios.Expectation.Promoted;
import io.rulemaker.scenarios.Expectation.Quorum;
import io.rulemaker.scenarios.Expectation.Running;
import io.rulemaker.scenarios.Expectation.Unpromoted;
import io.rulemaker.scenarios.Expectation.Within;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The {@code expect} section of a scenario step, as written in the YAML file. */
record WrittenExpectations(
    Map<String, WrittenNodes> running,
    Map<String, WrittenNodes> promoted,
    Map<String, WrittenNodes> unpromoted,
    Map<String, WrittenNodes> believed,
    List<String> stopped,
    List<String> done,
    List<String> notDone,
    List<String> order,
    boolean nothingMoved,
    Duration within,
    Duration notBefore,
    WrittenNodes fenced,
    Map<String, String> nodes,
    Map<String, String> because,
    Map<String, Map<String, String>> failCount,
    List<String> blocked,
    List<String> unmanaged,
    List<String> failed,
    List<String> disabledPolicies,
    boolean quorum) {
  private static final Set<String> STATES =
      Set.of("online", "offline", "standby", "maintenance", "unclean", "pending");

  /**
   * Returns the expectations with their line numbers. {@code at} is the JSON pointer of this
   * section in the file.
   */
  List<Expectation> toExpectations(YamlFile yaml, String at) throws YamlException {
    rejectEmptyValues(yaml, at);
    List<Expectation> all = new ArrayList<>();
    all.addAll(placements(running, yaml, at + "/running/", Running::new));
    all.addAll(placements(promoted, yaml, at + "/promoted/", Promoted::new));
    all.addAll(placements(unpromoted, yaml, at + "/unpromoted/", Unpromoted::new));
    all.addAll(placements(believed, yaml, at + "/believed/", Believed::new));
    stopped.forEach(id -> all.add(new Running(yaml.line(at + "/stopped"), id, Set.of())));

    addActions(yaml, at, all);
    if (yaml.has(at + "/fenced")) {
      all.add(fenced.toExpectation(on -> new Fenced(yaml.line(at + "/fenced"), on)));
    }

    for (Map.Entry<String, String> node : nodes.entrySet()) {
      String pointer = at + "/nodes/" + node.getKey();
      if (!STATES.contains(node.getValue())) {
        throw yaml.error(pointer, YamlFile.unknown("node state", node.getValue(), STATES));
      }
      all.add(new NodeState(yaml.line(pointer), node.getKey(), node.getValue()));
    }
    for (Map.Entry<String, String> reason : because.entrySet()) {
      String pointer = at + "/because/" + reason.getKey();
      if (reason.getValue().isBlank()) {
        throw yaml.invalid(pointer, "has no text; specify a part of the expected explanation");
      }
      all.add(new Because(yaml.line(pointer), reason.getKey(), reason.getValue()));
    }
    for (String id : failCount.keySet()) {
      int line = yaml.line(at + "/fail-count/" + id);
      failCount.get(id).forEach((node, count) -> all.add(new FailCount(line, id, node, count)));
    }
    blocked.forEach(id -> all.add(new Flagged(yaml.line(at + "/blocked"), id, "blocked")));
    unmanaged.forEach(id -> all.add(new Flagged(yaml.line(at + "/unmanaged"), id, "unmanaged")));
    failed.forEach(id -> all.add(new Flagged(yaml.line(at + "/failed"), id, "failed")));
    disabledPolicies.forEach(
        file -> all.add(new Disabled(yaml.line(at + "/disabled-policies"), file)));
    if (yaml.has(at + "/quorum")) {
      all.add(new Quorum(yaml.line(at + "/quorum"), quorum));
    }
    if (all.isEmpty()) {
      throw yaml.invalid(at, "checks nothing; add an expectation or remove it");
    }
    return all;
  }

  private interface PlacementFactory {
    Placement create(int line, String resource, Set<String> nodes);
  }

  private static List<Expectation> placements(
      Map<String, WrittenNodes> written, YamlFile yaml, String at, PlacementFactory factory) {
    List<Expectation> all = new ArrayList<>();
    written.forEach(
        (id, nodes) ->
            all.add(nodes.toExpectation(on -> factory.create(yaml.line(at + id), id, on))));
    return all;
  }

  private void rejectEmptyValues(YamlFile yaml, String at) throws YamlException {
    Map<String, Collection<?>> values = new TreeMap<>();
    values.put("running", running.keySet());
    values.put("promoted", promoted.keySet());
    values.put("unpromoted", unpromoted.keySet());
    values.put("believed", believed.keySet());
    values.put("stopped", stopped);
    values.put("done", done);
    values.put("not-done", notDone);
    values.put("order", order);
    values.put("nodes", nodes.keySet());
    values.put("because", because.keySet());
    values.put("fail-count", failCount.keySet());
    failCount.forEach((id, counts) -> values.put("fail-count/" + id, counts.keySet()));
    values.put("blocked", blocked);
    values.put("unmanaged", unmanaged);
    values.put("failed", failed);
    values.put("disabled-policies", disabledPolicies);
    for (String key : values.keySet()) {
      if (values.get(key).isEmpty() && yaml.has(at + "/" + key)) {
        throw yaml.invalid(at + "/" + key, "is empty, so it cannot fail; add a value or remove it");
      }
    }
  }

  private void addActions(YamlFile yaml, String at, List<Expectation> all) throws YamlException {
    for (ActionPattern pattern : patterns(done, yaml, at + "/done")) {
      all.add(new Done(yaml.line(at + "/done"), pattern));
    }
    for (ActionPattern pattern : patterns(notDone, yaml, at + "/not-done")) {
      all.add(new NotDone(yaml.line(at + "/not-done"), pattern));
    }
    if (!order.isEmpty()) {
      all.add(new Order(yaml.line(at + "/order"), patterns(order, yaml, at + "/order")));
    }
    if (yaml.has(at + "/nothing-moved")) {
      all.add(new NothingMoved(yaml.line(at + "/nothing-moved"), nothingMoved));
    }
    if (within != null) {
      all.add(new Within(yaml.line(at + "/within"), within.toMillis()));
    }
    if (notBefore != null && notBefore.isZero()) {
      throw yaml.invalid(at + "/not-before", "is 0, so it cannot fail; increase it or remove it");
    }
    if (notBefore != null) {
      all.add(new NotBefore(yaml.line(at + "/not-before"), notBefore.toMillis()));
    }
  }

  private static List<ActionPattern> patterns(List<String> texts, YamlFile yaml, String pointer)
      throws YamlException {
    try {
      return texts.stream().map(ActionPattern::parse).toList();
    } catch (IllegalArgumentException e) {
      throw yaml.error(pointer, e.getMessage());
    }
  }
}
