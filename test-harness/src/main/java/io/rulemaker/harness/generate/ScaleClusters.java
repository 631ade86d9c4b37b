package io.rulemaker.harness.generate;

import static io.rulemaker.harness.generate.CibBuilder.add;
import static io.rulemaker.harness.generate.HistoryEntries.EMPTY_PARAMETERS_DIGEST;
import static io.rulemaker.harness.generate.HistoryEntries.TIMEOUT_ONLY_DIGEST;

import io.rulemaker.cib.Element;
import io.rulemaker.harness.generate.HistoryEntries.Operation;
import java.util.List;

/**
 * Generates large, uniform clusters for benchmarks. Each primitive prefers one node, and every
 * fourth primitive is colocated with and ordered after its predecessor.
 */
public final class ScaleClusters {

  private ScaleClusters() {}

  /** Returns a cluster in which no resource has been probed or started. */
  public static Element starting(int nodes, int resources) {
    return build(nodes, resources, false).finish();
  }

  /**
   * Returns a cluster in which every resource has been probed on all nodes and runs on its
   * preferred node.
   */
  public static Element running(int nodes, int resources) {
    return build(nodes, resources, true).finish();
  }

  /**
   * Fails a resource's recurring monitor by recording a "not running" result.
   *
   * @param cib a CIB created by {@link #running}
   */
  public static void failMonitor(Element cib, int resource) {
    setMonitorResult(cib, resource, 4, 7);
  }

  /** Undoes {@link #failMonitor} by recording a successful monitor result. */
  public static void passMonitor(Element cib, int resource) {
    setMonitorResult(cib, resource, 3, 0);
  }

  private static void setMonitorResult(Element cib, int resource, int call, int rc) {
    List<Element> states = cib.child("status").children();
    Element state = states.get(home(resource, states.size()) - 1);
    Element history = state.child("lrm").child("lrm_resources").children().get(resource);
    String key = call + ":1:0" + HistoryEntries.UUID;
    history
        .children()
        .get(1)
        .set("transition-key", key)
        .set("transition-magic", "0:" + rc + ";" + key)
        .set("call-id", "" + call)
        .set("rc-code", "" + rc);
  }

  private static CibBuilder build(int nodes, int resources, boolean running) {
    CibBuilder cib = new CibBuilder(true);
    cib.property("stonith-enabled", "false");
    cib.property("no-quorum-policy", "ignore");
    for (int n = 1; n <= nodes; n++) {
      add(cib.nodes, "node", "id", "" + n, "uname", "node" + n);
    }
    for (int r = 0; r < resources; r++) {
      String id = "rsc" + r;
      cib.operation(
          CibBuilder.primitive(cib.resources, id, "heartbeat", "Dummy"), "monitor", "10s");
      add(cib.constraints, "rsc_location", "id", "loc" + r, "rsc", id)
          .set("node", "node" + home(r, nodes))
          .set("score", "100");
      if (r % 4 == 3) {
        String primary = "rsc" + (r - 1);
        add(cib.constraints, "rsc_colocation", "id", "col" + r, "rsc", id, "with-rsc", primary)
            .set("score", "INFINITY");
        add(cib.constraints, "rsc_order", "id", "ord" + r, "first", primary, "then", id)
            .set("kind", "Mandatory");
      }
    }
    for (int n = 1; n <= nodes; n++) {
      addState(cib, n, nodes, resources, running);
    }
    return cib;
  }

  /**
   * Returns the number of a resource's preferred node. A colocated resource prefers the same node
   * as its primary.
   */
  private static int home(int resource, int nodes) {
    int owner = resource % 4 == 3 ? resource - 1 : resource;
    return owner % nodes + 1;
  }

  private static void addState(
      CibBuilder cib, int node, int nodes, int resources, boolean running) {
    Element state =
        add(cib.status, "node_state", "id", "" + node, "uname", "node" + node)
            .set("in_ccm", "true")
            .set("crmd", "online")
            .set("join", "member")
            .set("expected", "member");
    if (!running) {
      return;
    }
    Element history = add(add(state, "lrm", "id", "" + node), "lrm_resources");
    for (int r = 0; r < resources; r++) {
      Element entry = add(history, "lrm_resource", "id", ("rsc" + r).intern(), "type", "Dummy");
      entry.set("class", "ocf").set("provider", "heartbeat");
      if (home(r, nodes) == node) {
        addOperation(entry, node, 2, Operation.ok("start"));
        addOperation(entry, node, 3, Operation.recurring(10_000, 0));
      } else {
        addOperation(entry, node, 1, new Operation("monitor", 0, 7, 7));
      }
    }
  }

  /**
   * Adds an operation to a history. Interns all values, because up to ten million history entries
   * share a few distinct strings.
   */
  private static void addOperation(Element entry, int node, int call, Operation operation) {
    boolean recurring = operation.interval() > 0;
    String name = entry.id() + "_" + operation.task() + "_" + operation.interval();
    String key = call + ":1:" + operation.rc() + HistoryEntries.UUID;
    add(entry, "lrm_rsc_op")
        .set("id", (recurring ? name : entry.id() + "_last_0").intern())
        .set("operation_key", name.intern())
        .set("operation", operation.task())
        .set("crm_feature_set", "3.16.0")
        .set("transition-key", key.intern())
        .set("transition-magic", ("0:" + operation.rc() + ";" + key).intern())
        .set("on_node", ("node" + node).intern())
        .set("call-id", Integer.toString(call).intern())
        .set("rc-code", Integer.toString(operation.rc()).intern())
        .set("op-status", "0")
        .set("interval", Integer.toString(operation.interval()).intern())
        .set("op-digest", recurring ? TIMEOUT_ONLY_DIGEST : EMPTY_PARAMETERS_DIGEST);
  }
}
