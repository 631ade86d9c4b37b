package io.rulemaker.admin;

import static io.rulemaker.admin.common.AdminException.Kind.ALREADY_EXISTS;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;
import static io.rulemaker.admin.common.AdminException.Kind.UNCONFIRMED;
import static io.rulemaker.membership.ChangePurpose.Kind.RESTART_START;
import static io.rulemaker.membership.ChangePurpose.Kind.RESTART_STOP;

import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeContext;
import io.rulemaker.admin.change.ExpectedState;
import io.rulemaker.admin.common.ActiveNodes;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.ConfigurationTree;
import io.rulemaker.cib.edit.MoveTarget;
import io.rulemaker.cib.edit.NameValueBlocks;
import io.rulemaker.cib.value.Dates;
import io.rulemaker.cib.value.IsoDuration;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Command;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Changes to the state and placement of resources. Moves and bans create location constraints in
 * the form that other cluster tools recognize (L-39).
 */
public final class ResourceChanges {
  private static final String TARGET_ROLE = "target-role";
  private static final String IS_MANAGED = "is-managed";
  private static final String META = "meta_attributes";

  private ResourceChanges() {}

  public static Change start(List<String> ids) {
    return request(ids, TARGET_ROLE, null, "Started", "Requested start of ");
  }

  public static Change stop(List<String> ids) {
    return request(ids, TARGET_ROLE, "Stopped", null, "Requested stop of ");
  }

  public static Change manage(List<String> ids) {
    return request(ids, IS_MANAGED, null, "true", "Resumed managing ");
  }

  public static Change unmanage(List<String> ids) {
    return request(ids, IS_MANAGED, "false", null, "Stopped managing ");
  }

  /**
   * Sets a meta attribute of each resource.
   *
   * @param value the value; null to remove the attribute and restore the default
   * @param explicit replaces a null {@code value} if {@code rsc_defaults} sets the attribute,
   *     because removing the attribute would then expose that default
   */
  private static Change request(
      List<String> ids, String name, String value, String explicit, String verb) {
    return context ->
        context.edit(
            (edit, state) -> {
              Element defaults = edit.result().child("rsc_defaults");
              boolean hasDefault =
                  defaults != null && NameValueBlocks.get(defaults, META, name) != null;
              List<String> owners = new ArrayList<>();
              for (String id : ids) {
                String owner =
                    edit.request(id, name, value == null && hasDefault ? explicit : value);
                owners.add(owner);
                if (value == null) {
                  warnIfOverridden(context, edit.tree().resource(owner), name);
                }
              }
              return verb + String.join(", ", owners);
            });
  }

  private static void warnIfOverridden(ChangeContext context, Element resource, String name) {
    for (Element parent = resource.parent();
        ConfigurationTree.isResource(parent);
        parent = parent.parent()) {
      String value = NameValueBlocks.get(parent, META, name);
      if ("false".equalsIgnoreCase(value) || "Stopped".equalsIgnoreCase(value)) {
        context.warn(
            "%s is still affected by %s=%s on its %s %s"
                .formatted(resource.id(), name, value, parent.name(), parent.id()));
      }
    }
  }

  /**
   * Stops and starts a resource and its dependents, and waits for both steps.
   *
   * @param node if not null, the restart fails unless this is the only node that runs the resource
   */
  public static Change restart(String id, String node) {
    return Change.uninterruptible(stopAndStart(id, node));
  }

  private static Change stopAndStart(String id, String node) {
    return context -> {
      context.rejectUndoDelay();
      Set<String> nodes =
          ActiveNodes.of(ActiveNodes.require(Cibs.observe(context.state().cib()), id)).keySet();
      if (nodes.isEmpty()) {
        throw NOT_FOUND.exception(
            "Resource '%1$s' is not running. Start it with 'rulemaker resource start %1$s'.", id);
      }
      if (node != null && !nodes.equals(Set.of(node))) {
        throw INVALID_ARGUMENT.exception(
            "Cannot restart '%1$s' on %2$s only: it runs on %3$s. To restart it everywhere, run"
                + " 'rulemaker resource restart %1$s'.",
            id, node, nodes);
      }
      AtomicReference<String> owner = new AtomicReference<>();
      Map<String, String> replaced = new LinkedHashMap<>();
      try {
        context.editAndAwait(
            (edit, state) -> {
              Map<String, String> before = targetRoles(edit);
              owner.set(edit.request(id, TARGET_ROLE, "Stopped"));
              before.entrySet().removeAll(targetRoles(edit).entrySet());
              replaced.clear();
              replaced.putAll(before);
              return context.restartStep(RESTART_STOP, owner.get());
            });
      } finally {
        // Restore the target roles even after a timeout, or the resource would stay stopped.
        if (!replaced.isEmpty()) {
          context.editAndAwait(
              (edit, state) -> {
                for (Map.Entry<String, String> role : replaced.entrySet()) {
                  edit.meta(role.getKey(), TARGET_ROLE, role.getValue());
                }
                return context.restartStep(RESTART_START, owner.get());
              });
        }
      }
    };
  }

  /**
   * Maps each resource ID to the target role set directly on that resource, or to null if none is
   * set.
   */
  private static Map<String, String> targetRoles(ConfigurationEdit edit) {
    Map<String, String> roles = new LinkedHashMap<>();
    for (Element resource : edit.tree().resources()) {
      roles.put(resource.id(), NameValueBlocks.get(resource, META, TARGET_ROLE));
    }
    return roles;
  }

  /**
   * Clears the failures of a resource on a node. A null ID selects all resources, and a null node
   * selects all nodes.
   */
  public static Change cleanup(String id, String node) {
    return cleanup(id, node, null);
  }

  /** Clears the failures of one operation; see {@link Event.HistoryCleared} for its name format. */
  public static Change cleanup(String id, String node, String operation) {
    return clearHistory(id, node, true, operation);
  }

  /** Like {@link #cleanup}, but clears the whole operation history, which triggers new probes. */
  public static Change refresh(String id, String node) {
    return clearHistory(id, node, false, null);
  }

  /** Confirms that an instance is stopped on a node that blocks it. Requires the force option. */
  public static Change release(String id, String node) {
    return context -> {
      if (!context.options().force()) {
        throw UNCONFIRMED.exception(
            "If %s is still running on %s, this causes a split brain and can lose data. Verify that"
                + " it is stopped, then confirm with --force.",
            id, node);
      }
      context.submit(
          new Command.ReleaseResource(id, node), "Confirmed that " + id + " is stopped on " + node);
    };
  }

  private static Change clearHistory(
      String id, String node, boolean failuresOnly, String operation) {
    return context -> {
      Element cib = context.state().cib();
      // Reject an unknown ID: resource() throws. A deleted resource that still has history is
      // accepted.
      if (id != null && ActiveNodes.find(Cibs.observe(cib), id) == null) {
        new ConfigurationEdit(cib).tree().resource(id);
      }
      if (node != null) {
        Cibs.requireNode(cib, node);
        requireNotLost(cib, node);
      }
      context.submit(
          new Command.SubmitEvent(new Event.HistoryCleared(id, node, failuresOnly, operation)),
          "Cleared the %s of %s%s"
              .formatted(
                  failuresOnly ? "failures" : "operation history",
                  id == null ? "all resources" : id,
                  node == null ? "" : " on " + node));
      if (context.options().await()) {
        context.await(CibVersion.of(cib), ExpectedState.of(id == null ? failed(cib) : Set.of(id)));
      }
    };
  }

  /** The leader keeps the history of a lost node, because it cannot probe that node again. */
  private static void requireNotLost(Element cib, String node) {
    if (NodeState.of(cib, node).isLost()) {
      throw INVALID_ARGUMENT.exception(
          "Cannot clear the history of '%1$s': it is lost and may be running resources. Run"
              + " 'rulemaker fence node %1$s', or power it off and run 'rulemaker fence confirm"
              + " %1$s --force'.",
          node);
    }
  }

  private static Set<String> failed(Element cib) {
    Set<String> ids = new LinkedHashSet<>();
    Cibs.observe(cib).failedOperations.forEach(operation -> ids.add(operation.xml().parent().id()));
    return ids;
  }

  /**
   * Moves a resource with a location constraint.
   *
   * @param node the destination; null to ban the resource from its current node
   * @param lifetime an ISO 8601 duration after which the constraint expires; null for never
   * @param promoted whether only the promoted role moves
   */
  public static Change move(String id, String node, String lifetime, boolean promoted) {
    if (node == null) {
      return ban(id, null, lifetime, promoted);
    }
    String expiry = expiry(lifetime);
    return context ->
        context.edit(
            (edit, state) -> {
              Cluster cluster = Cibs.observe(state.cib());
              ActiveNodes.requireMovable(cluster, id);
              Resource resource = ActiveNodes.find(cluster, id);
              if (resource != null
                  && ActiveNodes.of(resource).size() == 1
                  && ActiveNodes.runsOn(resource, node, promoted)) {
                throw ALREADY_EXISTS.exception(
                    "Resource '%s' is already running on %s. To keep it there, add a location"
                        + " constraint.",
                    id, node);
              }
              edit.move(id, target(node, promoted, expiry));
              Node target = cluster.nodes.named(node);
              if (target != null
                  && !context.connection().isOffline()
                  && (!target.online() || target.standby())) {
                context.warn(
                    "warning: %s is %s, so %s moves there only when the node is online again"
                        .formatted(node, target.online() ? "in standby" : "offline", id));
              }
              return "Requested move of " + id + " to " + node + until(id, expiry);
            });
  }

  /**
   * Bans a resource from a node, or from its current node if {@code node} is null. See {@link
   * #move}.
   */
  public static Change ban(String id, String node, String lifetime, boolean promoted) {
    String expiry = expiry(lifetime);
    return Change.edit(
        (edit, state) -> {
          Cluster cluster = Cibs.observe(state.cib());
          ActiveNodes.requireMovable(cluster, id);
          String banned = node == null ? currentNode(cluster, id, promoted) : node;
          edit.ban(id, target(banned, promoted, expiry));
          String from = promoted ? " from promotion on " : " from ";
          return "Banned " + id + from + banned + until(id, expiry);
        });
  }

  /**
   * Removes the constraints that moves and bans created for a resource on a node, or on all nodes
   * if {@code node} is null. If {@code expiredOnly} is true, keeps those that have not expired.
   */
  public static Change clear(String id, String node, boolean expiredOnly) {
    String expiredAt = expiredOnly ? Dates.formatUtc(Instant.now()) : null;
    return Change.edit(
        (edit, state) -> "Removed " + String.join(", ", edit.clear(id, node, expiredAt)));
  }

  private static String currentNode(Cluster cluster, String id, boolean promoted) {
    Resource resource = ActiveNodes.require(cluster, id);
    List<String> nodes =
        promoted
            ? ActiveNodes.promotedOn(resource)
            : List.copyOf(ActiveNodes.of(resource).keySet());
    if (nodes.size() != 1) {
      String role = promoted ? "promoted" : "running";
      throw INVALID_ARGUMENT.exception(
          "Resource '%s' is %s on %s. Specify a node.", id, role, nodes);
    }
    return nodes.get(0);
  }

  private static MoveTarget target(String node, boolean promoted, String expiry) {
    return new MoveTarget(node, promoted ? "Promoted" : "Started", expiry);
  }

  private static String until(String id, String expiry) {
    return " until " + (expiry == null ? "'rulemaker resource clear " + id + "'" : expiry);
  }

  /**
   * Returns the date at which an ISO 8601 duration ends, counted from now, or null if the duration
   * is null.
   */
  public static String expiry(String lifetime) {
    if (lifetime == null) {
      return null;
    }
    ZonedDateTime now = ZonedDateTime.now(ZoneOffset.UTC);
    ZonedDateTime end = IsoDuration.parse(lifetime).map(length -> length.after(now)).orElse(now);
    if (!end.isAfter(now)) {
      throw INVALID_ARGUMENT.exception(
          "Invalid lifetime '%s': expected a positive duration such as PT30M, PT8H or P2D.",
          lifetime);
    }
    return Dates.formatUtc(end.toInstant());
  }
}
