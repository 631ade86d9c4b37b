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
import java.util.List;
import java.util.function.Consumer;

/**
 * What-if changes that a user requests before scheduling, such as a node failure or a revoked
 * ticket (SO-35 to SO-37). They are applied in a fixed order, not in the order requested. Callers
 * request a change by adding to the corresponding list.
 *
 * @param quorum the value for {@code have-quorum}; null to leave it unchanged. The value is applied
 *     only if another change is also requested (SO-37).
 * @param watchdog the value for {@code have-watchdog}; null to leave it unchanged
 * @param operations operation results in the form {@code RSC_TASK_INTERVALMS@NODE=RC}
 */
public record Injections(
    String quorum,
    String watchdog,
    List<String> nodesUp,
    List<String> nodesDown,
    List<String> nodesFailed,
    List<String> ticketsGranted,
    List<String> ticketsRevoked,
    List<String> ticketsStandby,
    List<String> ticketsActivated,
    List<String> operations) {

  /** Creates an empty set of changes. */
  Injections() {
    this(
        null,
        null,
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>());
  }

  /** Returns whether any change other than {@code quorum} is requested. */
  public boolean any() {
    return watchdog != null
        || !nodesUp.isEmpty()
        || !nodesDown.isEmpty()
        || !nodesFailed.isEmpty()
        || !ticketsGranted.isEmpty()
        || !ticketsRevoked.isEmpty()
        || !ticketsStandby.isEmpty()
        || !ticketsActivated.isEmpty()
        || !operations.isEmpty();
  }

  /**
   * Applies all changes to a CIB.
   *
   * @param cib the CIB, which is modified in place
   * @param cluster the cluster as observed from that CIB
   * @param failCounts counts the injected failures
   * @param clockSeconds the wall clock time in epoch seconds
   * @param items receives a line for each change
   * @param errors receives a line for each change that cannot be applied; the others are still
   *     applied
   */
  public void apply(
      Element cib,
      Cluster cluster,
      FailCountWriter failCounts,
      long clockSeconds,
      Consumer<String> items,
      Consumer<String> errors) {
    if (quorum != null) {
      items.accept("Setting quorum: " + quorum);
      cib.set("have-quorum", quorum);
    }
    if (watchdog != null) {
      items.accept("Setting watchdog: " + watchdog);
      setProperty(cib, "have-watchdog", watchdog);
    }
    StatusDocument document = new StatusDocument(cib);
    for (String node : nodesUp) {
      items.accept("Bringing node " + node + " online");
      bringUp(document.resolveNodeState(node)).set("in_ccm", "true");
    }
    for (String node : nodesDown) {
      items.accept("Taking node " + node + " offline");
      HistoryEffects.markNodeDown(document, document.resolveNodeState(node));
    }
    for (String node : nodesFailed) {
      items.accept("Failing node " + node);
      bringUp(document.resolveNodeState(node)).set("in_ccm", "false");
    }
    for (String ticket : ticketsGranted) {
      items.accept("Granting ticket " + ticket);
      document.ticketState(ticket).set("granted", "true");
    }
    for (String ticket : ticketsRevoked) {
      items.accept("Revoking ticket " + ticket);
      document.ticketState(ticket).set("granted", "false");
    }
    for (String ticket : ticketsStandby) {
      items.accept("Making ticket " + ticket + " standby");
      document.ticketState(ticket).set("standby", "true");
    }
    for (String ticket : ticketsActivated) {
      items.accept("Activating ticket " + ticket);
      document.ticketState(ticket).set("standby", "false");
    }
    for (String operation : operations) {
      items.accept("Injecting " + operation + " into the configuration");
      inject(operation, document, cluster, failCounts, clockSeconds, errors);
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
    OperationRecord operation = record(spec, resource.config.agent(), clockSeconds);
    if (!new HistoryWriter(document).record(state, name, operation)) {
      errors.accept("Invalid resource name: " + name);
    }
  }

  private static OperationRecord record(
      FailedOperationSpec spec, AgentName agent, long clockSeconds) {
    return new OperationRecord(
        new OperationRecord.Agent(
            spec.resource(), agent.agentClass(), agent.provider(), agent.type()),
        spec.task(),
        spec.intervalMs(),
        0,
        spec.node(),
        null,
        null,
        null,
        null,
        null,
        OperationRecord.Ending.simulated(spec.exitCode(), "Simulated action result", clockSeconds));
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
