package io.rulemaker.analysis.simulate;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.status.FailCountWriter;
import io.rulemaker.controller.status.HistoryEffects;
import io.rulemaker.controller.status.HistoryWriter;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.controller.status.OperationRecord;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.scheduler.model.AgentName;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * What-if changes that a user requests before scheduling, such as a node failure or a revoked
 * ticket (SO-35 to SO-37). They are applied in a fixed order, not in the order requested. Callers
 * request a change by adding to the corresponding list.
 */
public final class Injections {
  private final Map<Injection, List<String>> requested = new EnumMap<>(Injection.class);

  /** Returns the modifiable list of the nodes, tickets or values of one kind of change. */
  public List<String> of(Injection kind) {
    return requested.computeIfAbsent(kind, unused -> new ArrayList<>());
  }

  /** Returns whether any change other than the quorum is requested. */
  public boolean any() {
    return requested.keySet().stream()
        .anyMatch(kind -> kind != Injection.QUORUM && !of(kind).isEmpty());
  }

  /**
   * Applies all changes to a CIB.
   *
   * @param cib the CIB, which is modified in place
   * @param cluster the cluster as observed from that CIB
   * @param failCounts counts the injected failures
   * @param clockSeconds the wall clock time in epoch seconds
   * @param items receives each change before it is applied
   * @param errors receives a line for each change that cannot be applied; the others are still
   *     applied
   */
  public void apply(
      Element cib,
      Cluster cluster,
      FailCountWriter failCounts,
      long clockSeconds,
      BiConsumer<Injection, String> items,
      Consumer<String> errors) {
    StatusDocument document = new StatusDocument(cib);
    for (Injection kind : Injection.values()) {
      for (String value : of(kind)) {
        items.accept(kind, value);
        switch (kind) {
          case QUORUM -> cib.set("have-quorum", value);
          case WATCHDOG -> setProperty(cib, "have-watchdog", value);
          case NODE_UP -> bringUp(document.resolveNodeState(value)).set("in_ccm", "true");
          case NODE_DOWN -> HistoryEffects.markNodeDown(document, document.resolveNodeState(value));
          case NODE_FAIL -> bringUp(document.resolveNodeState(value)).set("in_ccm", "false");
          case TICKET_GRANT -> document.ticketState(value).set("granted", "true");
          case TICKET_REVOKE -> document.ticketState(value).set("granted", "false");
          case TICKET_STANDBY -> document.ticketState(value).set("standby", "true");
          case TICKET_ACTIVATE -> document.ticketState(value).set("standby", "false");
          case OPERATION -> inject(value, document, cluster, failCounts, clockSeconds, errors);
        }
      }
    }
  }

  private static Element bringUp(NodeState state) {
    return state.xml().set("crmd", "online").set("join", "member").set("expected", "member");
  }

  private static void setProperty(Element cib, String name, String value) {
    Element config = cib.getOrCreateChild("configuration").getOrCreateChild("crm_config");
    Element pair = config.pair("cluster_property_set", name);
    if (pair != null) {
      pair.set("value", value);
      return;
    }
    Element set = config.child("cluster_property_set");
    if (set == null) {
      set = config.add(new Element("cluster_property_set").set("id", "cib-bootstrap-options"));
    }
    set.addPair(set.id() + "-" + name, name, value);
  }

  private static void inject(
      String text,
      StatusDocument document,
      Cluster cluster,
      FailCountWriter failCounts,
      long clockSeconds,
      Consumer<String> errors) {
    FailedOperationSpec spec;
    try {
      spec = FailedOperationSpec.parse(text);
    } catch (IllegalArgumentException e) {
      errors.accept(e.getMessage());
      return;
    }
    String name = spec.resource();

    Primitive resource = primitive(cluster, name);
    if (resource == null) {
      errors.accept("Invalid resource name: " + name);
      return;
    }
    NodeState state = document.resolveNodeState(spec.node());
    failCounts.count(state, name, spec.task(), spec.intervalMs(), spec.exitCode(), clockSeconds);
    AgentName agent = resource.config.agent();
    OperationRecord operation =
        new OperationRecord(
            new OperationRecord.Agent(name, agent.agentClass(), agent.provider(), agent.type()),
            spec.task(),
            spec.intervalMs(),
            0,
            spec.node(),
            null,
            null,
            null,
            null,
            null,
            OperationRecord.Ending.simulated(
                spec.exitCode(), "Simulated action result", clockSeconds));
    if (!new HistoryWriter(document).record(state, name, operation)) {
      errors.accept("Invalid resource name: " + name);
    }
  }

  /**
   * Finds a primitive by id, falling back to the first primitive with that history id or clone
   * child id. Returns null if none matches.
   */
  private static Primitive primitive(Cluster cluster, String name) {
    if (cluster.resource(name) instanceof Primitive primitive) {
      return primitive;
    }
    return cluster.primitives().stream()
        .filter(each -> name.equals(each.historyId()) || each.id.startsWith(name + ":"))
        .findFirst()
        .orElse(null);
  }
}
