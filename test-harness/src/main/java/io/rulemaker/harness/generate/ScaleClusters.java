package io.rulemaker.harness.generate;

import static io.rulemaker.harness.generate.CibBuilder.add;

import io.rulemaker.cib.Element;
import java.util.List;

/**
 * Large regular clusters for benchmarks: n nodes, m primitives with one location preference each,
 * every fourth colocated with and ordered after its predecessor.
 */
public final class ScaleClusters {
  private static final String EMPTY_PARAMETERS_DIGEST = "f2317cad3d54cec5d7d7aa7d0bf35cf8";

  private ScaleClusters() {}

  /** Returns a cluster in which no resource runs or was probed. */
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
   * Records that the recurring monitor of a running resource found it stopped.
   *
   * @param cib a CIB created by {@link #running}
   */
  public static void failMonitor(Element cib, int resource) {
    report(cib, resource, 4, 7);
  }

  /** Restores the successful monitor result that {@link #running} recorded for a resource. */
  public static void passMonitor(Element cib, int resource) {
    report(cib, resource, 3, 0);
  }

  private static void report(Element cib, int resource, int call, int rc) {
    List<Element> states = cib.child("status").children();
    Element state = states.get(home(resource, states.size()) - 1);
    Element history = state.child("lrm").child("lrm_resources").children().get(resource);
    String key = call + ":1:0:00000000-0000-0000-0000-000000000000";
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
      Element primitive =
          add(cib.resources, "primitive")
              .set("id", "rsc" + r)
              .set("class", "ocf")
              .set("provider", "heartbeat")
              .set("type", "Dummy");
      cib.operation(primitive, "monitor", "10s");
      add(cib.constraints, "rsc_location")
          .set("id", "loc" + r)
          .set("rsc", "rsc" + r)
          .set("node", "node" + home(r, nodes))
          .set("score", "100");
      if (r % 4 == 3) {
        add(cib.constraints, "rsc_colocation")
            .set("id", "col" + r)
            .set("rsc", "rsc" + r)
            .set("with-rsc", "rsc" + (r - 1))
            .set("score", "INFINITY");
        add(cib.constraints, "rsc_order")
            .set("id", "ord" + r)
            .set("first", "rsc" + (r - 1))
            .set("then", "rsc" + r)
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
        add(cib.status, "node_state")
            .set("id", "" + node)
            .set("uname", "node" + node)
            .set("in_ccm", "true")
            .set("crmd", "online")
            .set("join", "member")
            .set("expected", "member");
    if (!running) {
      return;
    }
    Element history = add(add(state, "lrm", "id", "" + node), "lrm_resources");
    for (int r = 0; r < resources; r++) {
      Element entry =
          add(history, "lrm_resource")
              .set("id", shared("rsc" + r))
              .set("type", "Dummy")
              .set("class", "ocf")
              .set("provider", "heartbeat");
      if (home(r, nodes) == node) {
        operation(entry, r, node, "start", 0, 0, 2, EMPTY_PARAMETERS_DIGEST);
        operation(entry, r, node, "monitor", 10_000, 0, 3, RECURRING_DIGEST);
      } else {
        operation(entry, r, node, "monitor", 0, 7, 1, EMPTY_PARAMETERS_DIGEST);
      }
    }
  }

  /** Interns a string, because up to ten million history entries repeat the same few values. */
  private static String shared(String text) {
    return text.intern();
  }

  /** Digest of a recurring operation without parameters and with the default timeout of 20 s. */
  private static final String RECURRING_DIGEST = "4811cef7f7f94e3a35a70be7916cb2fd";

  private static void operation(
      Element entry,
      int resource,
      int node,
      String task,
      int interval,
      int rc,
      int call,
      String digest) {
    String id = "rsc" + resource + (interval > 0 ? "_" + task + "_" + interval : "_last_0");
    String key = call + ":1:" + rc + ":00000000-0000-0000-0000-000000000000";
    add(entry, "lrm_rsc_op")
        .set("id", shared(id))
        .set("operation_key", shared("rsc" + resource + "_" + task + "_" + interval))
        .set("operation", task)
        .set("crm_feature_set", "3.16.0")
        .set("transition-key", shared(key))
        .set("transition-magic", shared("0:" + rc + ";" + key))
        .set("on_node", shared("node" + node))
        .set("call-id", shared("" + call))
        .set("rc-code", shared("" + rc))
        .set("op-status", "0")
        .set("interval", shared("" + interval))
        .set("op-digest", digest);
  }
}
