package io.rulemaker.analysis.simulate;

import io.rulemaker.analysis.simulate.FailedOperationSpec.InvalidSpecException;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.status.FailCountWriter;
import io.rulemaker.controller.status.HistoryEffects;
import io.rulemaker.controller.status.HistoryWriter;
import io.rulemaker.controller.status.OperationRecord;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * What-if changes that a user requests before scheduling, such as a node failure or a revoked
 * ticket (SO-35 to SO-37). They are applied in a fixed order, not in the order requested. The lists
 * are mutable.
 *
 * @param quorum the value for {@code have-quorum}; null to leave it unchanged. It has no effect
 *     without another change (SO-37).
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

  /** Creates injections with the given options and empty, mutable lists. */
  public Injections(String quorum, String watchdog) {
    this(
        quorum,
        watchdog,
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>());
  }

  /** Returns whether any change with an effect is requested. */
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
   * @param clockSeconds the wall clock time in epoch seconds
   * @param items receives a line for each change
   * @param errors receives a line for each change that cannot be applied; the others are still
   *     applied
   */
  public void apply(
      Element cib,
      Cluster cluster,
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
    setTickets(document, ticketsGranted, "Granting ticket ", "granted", "true", items);
    setTickets(document, ticketsRevoked, "Revoking ticket ", "granted", "false", items);
    for (String ticket : ticketsStandby) {
      items.accept("Making ticket " + ticket + " standby");
      document.ticketState(ticket).set("standby", "true");
    }
    setTickets(document, ticketsActivated, "Activating ticket ", "standby", "false", items);
    for (String operation : operations) {
      items.accept("Injecting " + operation + " into the configuration");
      inject(operation, document, cluster, clockSeconds, items, errors);
    }
  }

  private static Element bringUp(Element state) {
    return state.set("crmd", "online").set("join", "member").set("expected", "member");
  }

  private static void setTickets(
      StatusDocument document,
      List<String> tickets,
      String what,
      String attribute,
      String value,
      Consumer<String> items) {
    for (String ticket : tickets) {
      items.accept(what + ticket);
      document.ticketState(ticket).set(attribute, value);
    }
  }

  private static void setProperty(Element cib, String name, String value) {
    Element config = cib.getOrCreateChild("configuration").getOrCreateChild("crm_config");
    for (Element set : config.children("cluster_property_set")) {
      for (Element pair : set.children("nvpair")) {
        if (name.equals(pair.get("name"))) {
          pair.set("value", value);
          return;
        }
      }
    }
    Element set = config.child("cluster_property_set");
    if (set == null) {
      set = config.add(new Element("cluster_property_set").set("id", "cib-bootstrap-options"));
    }
    set.add(
        new Element("nvpair")
            .set("id", set.id() + "-" + name)
            .set("name", name)
            .set("value", value));
  }

  private static void inject(
      String text,
      StatusDocument document,
      Cluster cluster,
      long clockSeconds,
      Consumer<String> items,
      Consumer<String> errors) {
    FailedOperationSpec spec;
    try {
      spec = FailedOperationSpec.parse(text);
    } catch (InvalidSpecException e) {
      errors.accept(e.getMessage());
      return;
    }
    String name = spec.resource();
    if (name == null || spec.intervalMs() < 0) {
      errors.accept("Invalid operation spec: " + text + ".  Only found 1 fields");
      return;
    }
    Primitive resource = primitive(cluster, name);
    if (resource == null) {
      errors.accept("Invalid resource name: " + name);
      return;
    }
    Element state = document.resolveNodeState(spec.node());
    new FailCountWriter(cluster.options().startFailureIsFatal, items)
        .count(state, name, spec.task(), spec.intervalMs(), spec.exitCode(), clockSeconds);
    OperationRecord operation = record(spec, name, resource, clockSeconds);
    if (!new HistoryWriter(document).record(state, name, operation)) {
      errors.accept("Invalid resource name: " + name);
    }
  }

  private static OperationRecord record(
      FailedOperationSpec spec, String name, Primitive resource, long clockSeconds) {
    return new OperationRecord(
        new OperationRecord.Agent(
            name,
            resource.config.agent().agentClass(),
            resource.config.agent().provider(),
            resource.config.agent().type()),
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
   * Finds a primitive by id, or else the first one whose history id or id without instance number
   * matches.
   */
  private static Primitive primitive(Cluster cluster, String name) {
    if (cluster.resource(name) instanceof Primitive primitive) {
      return primitive;
    }
    for (Resource top : cluster.resources) {
      for (Primitive primitive : top.primitives()) {
        if (name.equals(primitive.historyId()) || primitive.id.startsWith(name + ":")) {
          return primitive;
        }
      }
    }
    return null;
  }
}
