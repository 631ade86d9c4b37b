package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.ClusterSnapshot;
import io.rulemaker.engine.Scheduler;
import io.rulemaker.engine.admin.ConfigurationEdit;
import io.rulemaker.engine.admin.NameValueBlocks;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.model.Cluster;
import io.rulemaker.engine.model.Primitive;
import io.rulemaker.engine.model.Resource;
import io.rulemaker.engine.model.Role;
import io.rulemaker.engine.report.TransitionSummary;
import io.rulemaker.rules.PolicySet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Hands over a running cluster from one cluster manager to another. Nothing is started, stopped or
 * fenced during the handover, and afterwards every resource must be where it was.
 */
public final class Adoption {
  /** The cluster properties that freeze the cluster during the handover. */
  private static final Map<String, String> HELD =
      Map.of("maintenance-mode", "true", "stonith-enabled", "false");

  /** The prefix of the properties that store the values from before the handover. */
  private static final String FORMER = "before-adoption-";

  private static final String SET = "cluster_property_set";

  private static final long LOOK_MS = 500;

  private Adoption() {}

  /** Returns the CIB's configuration with the properties that freeze the cluster. */
  public static Element held(Element cib) throws CommandFailure {
    ConfigurationEdit edit = new ConfigurationEdit(LiveSession.upgraded(cib));
    hold(edit);
    return edit.result();
  }

  private static void hold(ConfigurationEdit edit) {
    Map<String, String> options = options(edit.result());
    HELD.forEach(
        (name, value) -> {
          if (!options.containsKey(FORMER + name)) {
            edit.property(FORMER + name, options.getOrDefault(name, ""));
            edit.property(name, value);
          }
        });
  }

  private static void release(ConfigurationEdit edit) {
    Map<String, String> options = options(edit.result());
    for (String name : HELD.keySet()) {
      String former = options.get(FORMER + name);
      if (former != null) {
        edit.property(name, former.isEmpty() ? null : former);
        edit.property(FORMER + name, null);
      }
    }
  }

  private static Map<String, String> options(Element configuration) {
    return NameValueBlocks.all(configuration.getOrCreateChild("crm_config"), SET);
  }

  /** Freezes the local cluster and waits until the change has taken effect. */
  public static void hold(MutatingSession session) throws CommandFailure {
    ChangeOptions options = new ChangeOptions();
    options.wait = true;
    options.timeoutSeconds = 60;
    new ConfigurationUpdate(session, options)
        .make(
            (edit, state) -> {
              hold(edit);
              return "everything is held as it is";
            });
  }

  /**
   * Returns the actions that the cluster would take if it were unfrozen; empty if nothing would
   * change. Fence devices are ignored, because they have no process and each cluster manager
   * registers them itself.
   *
   * @param cib the CIB, including the status
   */
  public static List<String> actions(Element cib) throws CommandFailure {
    Element free = LiveSession.upgraded(cib);
    ConfigurationEdit edit = new ConfigurationEdit(free);
    release(edit);
    free.child("configuration").detach();
    free.insert(0, edit.result().copy());
    TransitionSummary summary =
        new Scheduler(PolicySet.builtIn())
            .schedule(new ClusterSnapshot(free, LiveSession.nowSeconds()))
            .summary();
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
  public static List<String> moved(Element former, Element now) throws CommandFailure {
    Map<String, Map<String, Role>> before = places(LiveSession.observe(former));
    Map<String, Map<String, Role>> after = places(LiveSession.observe(now));
    List<String> lines = new ArrayList<>();
    before.forEach(
        (resource, place) -> {
          Map<String, Role> found = after.getOrDefault(resource, Map.of());
          if (!place.equals(found)) {
            lines.add(resource + " was " + place + ", and is " + found);
          }
        });
    return lines;
  }

  /** Queries a cluster manager for its state. */
  public interface Look {
    /** Returns the current CIB, including the status. */
    Element now() throws CommandFailure;
  }

  /**
   * Polls until no resource differs from its former location or the timeout expires, and returns
   * the remaining differences. A cluster manager that has just started is still probing.
   *
   * @param seconds the timeout
   */
  public static List<String> moved(Element former, Look look, int seconds) throws CommandFailure {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    while (true) {
      List<String> lines = moved(former, look.now());
      if (lines.isEmpty() || System.nanoTime() >= end) {
        return lines;
      }
      ConvergenceWaiter.pause(LOOK_MS);
    }
  }

  /**
   * Returns the roles by node for each primitive ID. Clone instances are merged, because it does
   * not matter which instance runs where.
   */
  private static Map<String, Map<String, Role>> places(Cluster cluster) {
    Map<String, Map<String, Role>> places = new TreeMap<>();
    for (Resource resource : cluster.resources) {
      for (Primitive primitive : resource.primitives()) {
        if (primitive.config.fenceDevice()) {
          continue;
        }
        String id = primitive.id.replaceFirst(":\\d+$", "");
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
      Map<String, String> own = new LinkedHashMap<>(TransientAttributes.of(cib, node));
      own.keySet().removeIf(name -> name.matches("shutdown|terminate|probe_complete|#.*"));
      all.put(node, own);
    }
    return all;
  }

  /**
   * Unfreezes the cluster if every resource is where it was and would stay there.
   *
   * @param former the previous cluster manager's CIB
   * @param force whether to unfreeze even if these checks fail
   * @param seconds how long to wait for probes to find all active resources
   */
  public static void finish(MutatingSession session, Element former, boolean force, int seconds)
      throws CommandFailure {
    Reply.State state = session.state();
    for (Map.Entry<String, Map<String, String>> node : attributes(former).entrySet()) {
      Map<String, String> known = TransientAttributes.of(state.cib(), node.getKey());
      for (Map.Entry<String, String> each : node.getValue().entrySet()) {
        if (!each.getValue().equals(known.get(each.getKey()))) {
          session.carryOut(
              new Command.Happen(
                  new Event.AttributeChanged(node.getKey(), each.getKey(), each.getValue())),
              node.getKey() + " has " + each.getKey() + "=" + each.getValue() + " as before");
        }
      }
    }
    List<String> moved = moved(former, () -> session.state().cib(), seconds);
    require("not all is where it was", moved, force, session);
    require("the cluster would not rest", actions(session.state().cib()), force, session);
    new ConfigurationUpdate(session, new ChangeOptions())
        .make(
            (edit, now) -> {
              release(edit);
              return "everything goes on";
            });
  }

  private static void require(String what, List<String> lines, boolean force, LiveSession session)
      throws CommandFailure {
    lines.forEach(line -> session.line("  * " + line.strip()));
    if (!lines.isEmpty() && !force) {
      throw new CommandFailure(
          ExitCodes.PROBLEM_FOUND,
          what + " (above): everything is held as it is; see why, or use --force");
    }
  }
}
