package io.rulemaker.tools.simulate;

import io.rulemaker.admin.common.CibSchema;
import io.rulemaker.analysis.report.MaskedProbes;
import io.rulemaker.analysis.simulate.EffectiveTime;
import io.rulemaker.analysis.simulate.Injection;
import io.rulemaker.analysis.simulate.SimulationListener;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.controller.status.ActionNames;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.FailedOperationEntry;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * Converts the simulated CIB to the form that Pacemaker 2.1 saves: with a schema that its tools
 * support, version counters incremented for each change, and Pacemaker's attributes on new status
 * entries.
 */
final class SavedCib implements SimulationListener {
  private static final String ORIGIN = "crm-debug-origin";
  private static final String TOOL = "crm_simulate";

  private final Element cib;
  private final String schema;
  private final String now;

  /** The elements of the original status. */
  private final Set<Element> original = Collections.newSetFromMap(new IdentityHashMap<>());

  /** The operations that were temporarily given a node name for the simulation. */
  private final List<Element> located = new ArrayList<>();

  /** The CIB before the requested change that is being applied; null if there is none. */
  private Element before;

  /** The cluster as it was last read before scheduling. */
  private Cluster observed;

  /** Creates a listener for a CIB that the simulation has not upgraded yet. */
  SavedCib(Element cib, long clockSeconds) {
    this.cib = cib;
    boolean old = cib.get("validate-with", "").matches("pacemaker-[012]\\..*");
    schema = old ? CibSchema.LATEST : cib.get("validate-with");
    now = Long.toString(clockSeconds);
    cib.getOrCreateChild("status").walk(original::add);
    locateOperations();
    if (!CibSchema.isEnabled(cib)) {
      cib.set(
          "validate-with", SchemaUpgrade.LATEST_SCHEMA); // until input(), to avoid a second warning
    }
  }

  @Override
  public void current(Cluster cluster, EffectiveTime time) {
    observed = cluster;
  }

  @Override
  public void modificationsDone(Cluster cluster, EffectiveTime time) {
    observed = cluster;
  }

  /** Returns a copy of the input in which each listed failure names its node and resource. */
  Element savedInput() {
    List<Element> annotated = new ArrayList<>();
    for (FailedOperationEntry failure : observed.failedOperations) {
      for (Element entry : failure.xml().parent().children()) {
        if (entry == failure.xml() || MaskedProbes.isMasked(entry)) {
          annotated.add(entry.set("uname", failure.node()));
        }
      }
      failure.xml().set("rsc-id", failure.resource());
    }
    Element copy = cib.copy();
    annotated.forEach(entry -> entry.set("uname", null).set("rsc-id", null));
    return copy;
  }

  @Override
  public void injecting(Injection kind, String value) {
    countRequestedChange();
    before = cib.copy();
    if (kind == Injection.NODE_UP) { // which is recorded even if the node is online
      cib.child("status").children("node_state").stream()
          .filter(state -> value.equals(state.get("uname")))
          .forEach(state -> state.set(ORIGIN, TOOL));
    }
  }

  @Override
  public void input(Element input) {
    countRequestedChange();
    cib.set("validate-with", schema);
    convertStatus();
  }

  @Override
  public void executing() {
    locateOperations();
  }

  /**
   * Adds the node name to each operation, so that operations within the same second are ordered by
   * call ID.
   */
  private void locateOperations() {
    for (Element state : cib.childrenOf("status", "node_state")) {
      for (Element entry : state.descendants("lrm_rsc_op")) {
        if (!entry.has("on_node") && isSimulated(entry)) {
          located.add(entry.set("on_node", state.get("uname")));
        }
      }
    }
  }

  private static boolean isSimulated(Element entry) {
    return entry.get("transition-key", "").contains(":xxxxxxxx-");
  }

  @Override
  public void executed(GraphAction action, ActionNames names) {
    if (action.isResourceOperation()) {
      count(1);
    } else if (action.isFencing() && !"on".equals(action.meta().get("stonith_action"))) {
      Element state = cib.child("status").child("node_state", "uname", action.node());
      count(1 + (state == null ? 0 : state.children().size()));
      if (state != null) {
        state.set(ORIGIN, "simulate_fencing_action");
      }
    }
  }

  @Override
  public void revised(Cluster cluster, EffectiveTime time) {
    convertStatus();
  }

  private void countRequestedChange() {
    if (before == null) {
      return;
    }
    boolean changed = !before.contentEquals(cib);
    boolean statusChanged = !before.child("status").contentEquals(cib.child("status"));
    boolean configured = !before.child("configuration").contentEquals(cib.child("configuration"));
    if (configured) {
      cib.set("epoch", Long.toString(CibVersion.of(cib).epoch() + 1)).set("num_updates", "0");
    }
    if (statusChanged || (changed && !configured)) {
      count(1);
    }
    cib.child("status").children("node_state").forEach(this::countNodeChange);
    before = null;
  }

  /**
   * Increments the version once for creating a node's state, and once for each part removed from
   * it.
   */
  private void countNodeChange(Element state) {
    Element old = before.child("status").child("node_state", "id", state.id());
    if (old == null || !old.copyWithoutChildren().contentEquals(state.copyWithoutChildren())) {
      count(old == null ? 1 : Math.max(0, old.children().size() - state.children().size()));
      if (old == null) {
        moveToEnd(state, List.of("in_ccm", "crmd", "join", "expected"));
      }
      state.set(ORIGIN, TOOL);
    }
  }

  private void count(int updates) {
    cib.set("num_updates", Long.toString(CibVersion.of(cib).numUpdates() + updates));
  }

  private void convertStatus() {
    convertOperations();
    for (Element set : cib.child("status").descendants("instance_attributes")) {
      if (!original.contains(set)) {
        set.set("id", set.parent().id());
      }
      set.children().stream()
          .filter(pair -> !original.contains(pair))
          .forEach(
              pair -> pair.set("id", (set.id() + "-" + pair.get("name")).replaceAll("[:#]", ".")));
    }
  }

  private void convertOperations() {
    located.forEach(entry -> entry.set("on_node", null));
    for (Element entry : cib.child("status").descendants("lrm_rsc_op")) {
      if (now.equals(entry.get("last-rc-change")) && isSimulated(entry)) {
        List<String> names = new ArrayList<>();
        entry.set("on_node", null).forEachAttribute((name, value) -> names.add(name));
        names.removeAll(List.of("id", "operation_key", "operation", ORIGIN, "crm_feature_set"));
        entry.set(ORIGIN, TOOL).set("crm_feature_set", CibSchema.FEATURE_SET);
        moveToEnd(entry, names);
      }
    }
  }

  private static void moveToEnd(Element element, List<String> attributes) {
    for (String name : attributes) {
      String value = element.get(name);
      element.set(name, null).set(name, value);
    }
  }
}
