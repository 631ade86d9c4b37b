package io.rulemaker.scheduler;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.text.ClusterReader.Status;
import io.rulemaker.cib.value.DigestText;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.transition.ActionHead;
import io.rulemaker.scheduler.transition.GraphAction;
import io.rulemaker.scheduler.transition.TransitionGraph;
import io.rulemaker.scheduler.transition.TransitionGraph.Synapse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Test helper that renders the transition for a small cluster as steps, one per line. Actions on
 * the same line can run concurrently; each waits for an action on the previous line.
 */
public final class Steps {
  private static final long NOW = 1_700_000_000L;

  /** The configuration of a two-node cluster with fencing disabled. */
  public static final String TWO_NODES =
      """
      node 1: a
      node 2: b
      property stonith-enabled=false
      rsc_defaults resource-stickiness=100
      """;

  /** The configuration of a three-node cluster with a fence device. */
  public static final String FENCED =
      """
      node 1: a
      node 2: b
      node 3: c
      primitive device stonith:fence_test
      rsc_defaults resource-stickiness=100
      """;

  private final Element cib;

  private Steps(Element cib) {
    this.cib = cib;
  }

  /**
   * Runs the scheduler and returns the steps.
   *
   * @param configuration the configuration in crmsh syntax; node 1 is the designated controller
   * @param status deviations from the default state, in which all nodes are up and all resources
   *     are stopped: {@code db on a}, {@code db promoted on a}, {@code db failed on a} (its monitor
   *     failed), {@code db stuck on a} (its stop failed), {@code db unknown on a}; {@code a lost},
   *     {@code a gone} (it was shut down), {@code a unseen}; {@code no quorum}
   */
  public static String of(String configuration, String... status) {
    return of(PolicySet.builtIn(), configuration, status);
  }

  /** Like {@link #of(String, String...)}, with the given policies. */
  public static String of(PolicySet policies, String configuration, String... status) {
    try {
      Element cib = ClusterReader.parse(configuration, "test", Status.NODES_UP);
      SchemaUpgrade.upgrade(cib, notice -> {});
      Steps steps = new Steps(cib.set("dc-uuid", "1"));
      steps.probeAll();
      for (String fact : status) {
        steps.apply(List.of(fact.split(" ")));
      }
      ClusterSnapshot snapshot = new ClusterSnapshot(cib, NOW);
      return text(new Scheduler(policies).schedule(snapshot).graph());
    } catch (CibException e) {
      throw new AssertionError(configuration, e);
    }
  }

  private void probeAll() {
    for (Element state : cib.child("status").children("node_state")) {
      Element lrm = state.add(new Element("lrm").set("id", state.id()));
      Element resources = lrm.add(new Element("lrm_resources"));
      primitives(cib.child("configuration").child("resources"))
          .forEach(
              (id, primitive) -> {
                Element history = resources.add(new Element("lrm_resource").set("id", id));
                for (String name : List.of("class", "provider", "type")) {
                  if (primitive.has(name)) {
                    history.set(name, primitive.get(name));
                  }
                }
                history.add(operation(id, "monitor", 0, 1, 7));
              });
    }
  }

  private static Map<String, Element> primitives(Element within) {
    Map<String, Element> found = new TreeMap<>();
    for (Element child : within.children()) {
      if (child.is("primitive")) {
        found.put(child.id(), child);
      } else {
        found.putAll(primitives(child));
      }
    }
    return found;
  }

  private void apply(List<String> fact) {
    if (fact.equals(List.of("no", "quorum"))) {
      cib.set("have-quorum", "0");
    } else if (fact.size() == 2) {
      applyToNode(state(fact.get(0)), fact.get(1));
    } else {
      String condition = fact.size() == 3 ? "started" : fact.get(1);
      applyToResource(fact.get(0), condition, state(fact.get(fact.size() - 1)));
    }
  }

  private void applyToNode(Element state, String condition) {
    switch (condition) {
      case "lost" -> state.set("in_ccm", "false").set("crmd", "offline");
      case "gone" -> {
        state.set("in_ccm", "false").set("crmd", "offline");
        state.set("join", "down").set("expected", "down");
      }
      case "unseen" -> cib.child("status").removeChildren(child -> child == state);
      default -> throw new AssertionError("unknown node condition: " + condition);
    }
  }

  private static void applyToResource(String id, String condition, Element state) {
    Element resources = state.child("lrm").child("lrm_resources");
    Element history =
        resources.children().stream().filter(r -> id.equals(r.id())).findFirst().orElseThrow();
    switch (condition) {
      case "started" -> history.add(operation(id, "start", 0, 2, 0));
      case "promoted" -> history.add(operation(id, "promote", 0, 2, 0));
      case "failed" -> {
        history.add(operation(id, "start", 0, 2, 0));
        history.add(operation(id, "monitor", 10_000, 3, 1));
        String count = "fail-count-" + id + "#monitor_10000";
        Element attributes = state.getOrCreateChild("transient_attributes");
        attributes
            .getOrCreateChild("instance_attributes")
            .add(new Element("nvpair").set("name", count).set("value", "1"));
      }
      case "stuck" -> history.add(operation(id, "stop", 0, 2, 1));
      case "unknown" -> resources.removeChildren(child -> child == history);
      default -> throw new AssertionError("unknown resource condition: " + condition);
    }
  }

  private Element state(String node) {
    return cib.child("status").children().stream()
        .filter(state -> node.equals(state.get("uname")))
        .findFirst()
        .orElseThrow();
  }

  private static Element operation(String id, String task, int intervalMs, int call, int code) {
    int expected = task.equals("monitor") && intervalMs == 0 ? 7 : 0;
    SortedMap<String, String> digested = new TreeMap<>();
    if (intervalMs > 0) {
      digested.put("CRM_meta_timeout", "20000");
    }
    return new Element("lrm_rsc_op")
        .set("id", id + "_" + task + "_" + intervalMs)
        .set("operation", task)
        .set("interval", Integer.toString(intervalMs))
        .set("call-id", Integer.toString(call))
        .set("rc-code", Integer.toString(code))
        .set("op-status", "0")
        .set("op-digest", DigestText.digest(digested))
        .set("last-rc-change", Long.toString(NOW - 60))
        .set("transition-key", "1:1:" + expected + ":test");
  }

  private static String text(TransitionGraph graph) {
    Map<Integer, Synapse> synapses = new HashMap<>();
    graph.synapses().forEach(synapse -> synapses.put(synapse.action().id(), synapse));
    Map<Integer, Integer> steps = new HashMap<>();
    Map<Integer, TreeSet<String>> lines = new TreeMap<>();
    for (GraphAction action : graph.actions()) {
      if (!action.isPseudo()) {
        lines
            .computeIfAbsent(step(action.id(), synapses, steps), s -> new TreeSet<>())
            .add(name(action));
      }
    }
    StringBuilder text = new StringBuilder();
    lines.values().forEach(line -> text.append(String.join(", ", line)).append('\n'));
    return text.toString();
  }

  /**
   * Returns an action's step number, which is one more than the highest step number of its inputs.
   * Pseudo-actions do not add a step.
   */
  private static int step(int id, Map<Integer, Synapse> synapses, Map<Integer, Integer> known) {
    if (!known.containsKey(id)) {
      int latest = 0;
      for (ActionHead input : synapses.get(id).inputs()) {
        latest = Math.max(latest, step(input.id(), synapses, known));
      }
      known.put(id, latest + (synapses.get(id).action().isPseudo() ? 0 : 1));
    }
    return known.get(id);
  }

  private static String name(GraphAction action) {
    if (action.isFencing()) {
      return action.meta().get("stonith_action") + " " + action.node();
    }
    boolean probe = action.task().equals("monitor") && action.intervalMs() == 0;
    String resource = action.primitive() == null ? "" : " " + action.primitive().id();
    return (probe ? "probe" : action.task()) + resource + " on " + action.node();
  }
}
