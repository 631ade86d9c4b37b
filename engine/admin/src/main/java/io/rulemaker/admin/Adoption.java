package io.rulemaker.admin;

import static io.rulemaker.admin.common.AdminException.Kind.CONDITION_NOT_MET;

import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeContext;
import io.rulemaker.admin.change.ConvergenceWaiter;
import io.rulemaker.admin.common.ActiveNodes;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.NameValueBlocks;
import io.rulemaker.cib.edit.OptionAliases;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Voting;
import io.rulemaker.membership.core.WitnessVote;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.summary.TransitionSummary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Hands over a running cluster from one cluster manager to another. Nothing is started, stopped or
 * fenced during the handover, and every resource must stay on its node.
 */
public final class Adoption {
  /** The cluster properties that freeze the cluster during the handover. */
  private static final Map<String, String> FREEZE_PROPERTIES =
      Map.of("maintenance-mode", "true", "stonith-enabled", "false");

  /**
   * The name prefix of the cluster properties in which the original values of {@link
   * #FREEZE_PROPERTIES} are saved during the handover.
   */
  private static final String SAVED_PREFIX = "before-adoption-";

  private Adoption() {}

  /** Returns the CIB's configuration, with maintenance mode enabled and fencing disabled. */
  public static Element frozen(Element cib) {
    ConfigurationEdit edit = new ConfigurationEdit(Cibs.upgraded(cib));
    freeze(edit);
    return edit.result();
  }

  private static void freeze(ConfigurationEdit edit) {
    Map<String, String> options = options(edit.result());
    FREEZE_PROPERTIES.forEach(
        (name, value) -> {
          if (!options.containsKey(SAVED_PREFIX + name)) {
            edit.property(SAVED_PREFIX + name, options.getOrDefault(name, ""));
            edit.property(name, value);
          }
        });
  }

  private static void unfreeze(ConfigurationEdit edit) {
    Map<String, String> options = options(edit.result());
    for (String name : FREEZE_PROPERTIES.keySet()) {
      String former = options.get(SAVED_PREFIX + name);
      if (former != null) {
        edit.property(name, former.isEmpty() ? null : former);
        edit.property(SAVED_PREFIX + name, null);
      }
    }
  }

  private static Map<String, String> options(Element configuration) {
    return OptionAliases.resolve(
        NameValueBlocks.all(configuration.getOrCreateChild("crm_config"), "cluster_property_set"));
  }

  /** Enables maintenance mode, disables fencing, and waits until both have taken effect. */
  public static Change freeze() {
    return context ->
        context
            .dependOnWholeConfiguration()
            .editAndAwait(
                (edit, state) -> {
                  freeze(edit);
                  return "Froze the cluster for the handover";
                });
  }

  /**
   * Returns the actions that the cluster would take if it were unfrozen; empty if nothing would
   * change. Fence devices are ignored, because starting one only registers it with the cluster
   * manager and affects no service.
   *
   * @param cib the CIB, including the status
   */
  public static List<String> actions(Element cib) {
    Element upgraded = Cibs.upgraded(cib);
    ConfigurationEdit edit = new ConfigurationEdit(upgraded);
    unfreeze(edit);
    ClusterSnapshot unfrozen =
        new ClusterSnapshot(Cibs.with(upgraded, edit.result()), Cibs.nowSeconds());
    TransitionSummary summary = new Scheduler(PolicySet.builtIn()).schedule(unfrozen).summary();
    List<String> lines = new ArrayList<>();
    summary.fencings().forEach(fencing -> lines.add(fencing.toString()));
    for (TransitionSummary.Row row : summary.rows()) {
      if (!row.resource().config.fenceDevice()) {
        lines.add(row.kind() + " " + row.resource().id + " ( " + row.details() + " ) " + row.why());
      }
    }
    return lines;
  }

  /**
   * Returns a line for each resource whose location or role has changed.
   *
   * @param former the previous cluster manager's CIB, including the status
   */
  private static List<String> moved(Element former, Element now) {
    Map<String, Map<String, Role>> before = locations(Cibs.observe(former));
    Map<String, Map<String, Role>> after = locations(Cibs.observe(now));
    List<String> lines = new ArrayList<>();
    before.forEach(
        (resource, place) -> {
          Map<String, Role> found = after.getOrDefault(resource, Map.of());
          if (!place.equals(found)) {
            lines.add(resource + " was " + place + " and is now " + found);
          }
        });
    return lines;
  }

  /**
   * Polls until every resource is at its former location or the timeout expires, and returns the
   * remaining differences. Polling gives a newly started cluster manager time to finish its probes.
   */
  public static List<String> moved(Element former, Supplier<Element> current, int timeoutSeconds) {
    List<String> lines = new ArrayList<>();
    ConvergenceWaiter.poll(
        timeoutSeconds,
        () -> {
          lines.clear();
          lines.addAll(moved(former, current.get()));
          return lines.isEmpty();
        });
    return lines;
  }

  /**
   * Maps each primitive ID to the role of that primitive on each node. Clone instances are merged,
   * because it does not matter which instance runs where.
   */
  private static Map<String, Map<String, Role>> locations(Cluster cluster) {
    Map<String, Map<String, Role>> places = new TreeMap<>();
    for (Resource resource : cluster.resources) {
      for (Primitive primitive : resource.primitives()) {
        if (primitive.config.fenceDevice()) {
          continue;
        }
        String id = InstanceIds.stripInstanceNumber(primitive.id);
        Map<String, Role> known = places.computeIfAbsent(id, each -> new TreeMap<>());
        ActiveNodes.of(primitive)
            .forEach((node, role) -> known.merge(node, role, (a, b) -> a.above(b) ? a : b));
      }
    }
    return places;
  }

  /** Returns the transient node attributes set by agents and users, such as promotion scores. */
  public static Map<String, Map<String, String>> attributes(Element cib) {
    Map<String, Map<String, String>> all = new LinkedHashMap<>();
    for (Element state : cib.getOrCreateChild("status").children("node_state")) {
      String node = state.get("uname", state.id());
      Map<String, String> own = new LinkedHashMap<>(NodeState.of(cib, node).attributes());
      own.keySet().removeIf(name -> name.matches("shutdown|terminate|probe_complete|#.*"));
      all.put(node, own);
    }
    return all;
  }

  /**
   * Unfreezes the cluster if no resource has moved and unfreezing would trigger no actions.
   *
   * @param former the previous cluster manager's CIB
   * @param force whether to unfreeze even if these checks fail
   * @param seconds how long to wait for probes to find all active resources
   */
  public static Change finish(Element former, boolean force, int seconds) {
    return context -> {
      attributes(former).forEach((node, values) -> restoreAttributes(context, node, values));
      AdoptedTickets.missing(former, context.state().cib())
          .forEach(ticket -> restoreTicket(context, ticket));
      List<String> moved = moved(former, () -> context.state().cib(), seconds);
      requireNone(context, "Resources have moved", moved, force);
      requireNone(context, "The cluster would take actions", actions(context.state().cib()), force);
      requireNone(context, "The witness has no vote", witnessProblems(context, seconds), force);
      context
          .dependOnWholeConfiguration()
          .edit(
              (edit, state) -> {
                unfreeze(edit);
                return "Resumed managing resources after the handover";
              });
    };
  }

  /**
   * Without the vote that replaces its quorum device, the cluster would tolerate fewer failures.
   */
  private static List<String> witnessProblems(ChangeContext context, int seconds) {
    boolean ready =
        !Cibs.properties(context.state().cib()).containsKey(WitnessVote.OPTION)
            || ConvergenceWaiter.poll(
                seconds,
                () -> context.state().voting().witness() == Voting.WitnessVerdict.WOULD_GRANT);
    return ready ? List.of() : List.of("'rulemaker status' shows the reason");
  }

  private static void restoreAttributes(
      ChangeContext context, String node, Map<String, String> values) {
    Map<String, String> missing = new LinkedHashMap<>(values);
    missing.entrySet().removeAll(NodeState.of(context.state().cib(), node).attributes().entrySet());
    missing.forEach(
        (name, value) ->
            NodeChanges.setTransient(
                context, node, name, value, "Restored " + name + "=" + value + " on " + node));
  }

  private static void restoreTicket(ChangeContext context, Element state) {
    Map<String, String> others = new TreeMap<>();
    state.forEachAttribute(others::put);
    others.keySet().removeIf(name -> !Event.TicketChanged.isAttributeName(name));
    Boolean granted = Booleans.parse(others.remove("granted")).orElse(null);
    Boolean standby = Booleans.parse(others.remove("standby")).orElse(null);
    context.submit(
        new Command.SubmitEvent(new Event.TicketChanged(state.id(), granted, standby, others)),
        "Restored ticket " + state.id());
  }

  private static void requireNone(
      ChangeContext context, String problem, List<String> details, boolean force) {
    if (!details.isEmpty() && !force) {
      throw CONDITION_NOT_MET.exception(
          "%s, so the cluster remains frozen: %s. Fix the cause, or use --force.",
          problem, String.join("; ", details));
    }
    details.forEach(line -> context.note("  * " + line.strip()));
  }
}
