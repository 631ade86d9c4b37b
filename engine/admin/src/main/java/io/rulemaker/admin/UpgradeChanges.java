package io.rulemaker.admin;

import static io.rulemaker.admin.common.AdminException.Kind.CONDITION_NOT_MET;
import static io.rulemaker.admin.common.AdminException.Kind.NO_QUORUM;

import com.google.common.collect.Iterables;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeContext;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.status.ClusterReleases;
import io.rulemaker.admin.status.Upgrade;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.TicketRecord;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.ChangePurpose;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Begins, advances and ends an {@link Upgrade}. The node services restart themselves. */
public final class UpgradeChanges {
  private static final String MAINTENANCE = "maintenance-mode";

  /** Whether maintenance mode was enabled before the upgrade, and so stays enabled. */
  private static final String FORMER_MAINTENANCE = "before-upgrade-maintenance-mode";

  private UpgradeChanges() {}

  /** Checks the cluster and begins an upgrade, or resumes the one that is in progress. */
  public static Change begin(boolean force) {
    return context -> {
      Reply.State state = context.state();
      Upgrade running = Upgrade.of(state.cib()).orElse(null);
      if (running != null) {
        context.note("An upgrade to " + running.program() + " is in progress.");
        if (!Upgrade.isInMaintenance(state.cib())) {
          store(context, running, "Enabled maintenance mode again");
        }
        return;
      }
      UpgradeCheck check = new UpgradeCheck(state, ClusterReleases.of(state));
      if (!state.quorate()) {
        throw NO_QUORUM.exception("Cannot upgrade without quorum.");
      }
      refuse(check.obstacles(), "");
      if (check.isCurrent()) {
        context.note("Nothing to change: all services run the installed release.");
        return;
      }
      refuse(force ? List.of() : check.risks(), " Use --force to upgrade anyway.");
      String program = Iterables.getOnlyElement(check.programs());
      store(
          context,
          new Upgrade(Upgrade.Phase.PREPARE, program, check.onlineNodes()),
          "Began the upgrade to " + program + " in maintenance mode");
    };
  }

  private static void refuse(List<String> reasons, String remedy) {
    if (!reasons.isEmpty()) {
      throw CONDITION_NOT_MET.exception(
          "Cannot upgrade, nothing was changed: %s.%s", String.join(". Also, ", reasons), remedy);
    }
  }

  /** Prepares an edit that 'configure undo' skips, because it would begin the upgrade again. */
  private static ChangeContext step(ChangeContext context) {
    context.purpose(ChangePurpose.Kind.AUTOMATIC, null);
    return context.dependOnWholeConfiguration();
  }

  /**
   * Sets a cluster property. An upgrade needs maintenance mode, so during one, a request for that
   * property takes effect at its end.
   */
  static void setProperty(
      ChangeContext context, ConfigurationEdit edit, Element cib, String name, String value) {
    if (name.equals(MAINTENANCE) && Upgrade.of(cib).isPresent() && Upgrade.isInMaintenance(cib)) {
      edit.property(FORMER_MAINTENANCE, Boolean.toString(Booleans.isTrue(value)));
      context.warn("warning: an upgrade is in progress; " + MAINTENANCE + " changes when it ends");
    } else {
      edit.property(name, value);
    }
  }

  private static void store(ChangeContext context, Upgrade upgrade, String description)
      throws EditException {
    step(context)
        .editUnvalidated(
            (edit, state) -> {
              if (Upgrade.of(state.cib()).isEmpty()) {
                edit.property(
                    FORMER_MAINTENANCE, Boolean.toString(Upgrade.isInMaintenance(state.cib())));
                edit.property(Upgrade.PROPERTY, upgrade.value());
              }
              edit.property(MAINTENANCE, "true");
              return description;
            });
  }

  /** Begins the next phase, or ends the upgrade after the last one, unless that has happened. */
  public static Change advance(Upgrade completed) {
    return context ->
        step(context)
            .editUnvalidated(
                (edit, state) -> {
                  Upgrade next = completed.next().orElse(null);
                  if (Upgrade.of(state.cib()).equals(Optional.of(completed))) {
                    if (next == null) {
                      end(edit, state);
                    } else {
                      edit.property(Upgrade.PROPERTY, next.value());
                    }
                  }
                  return next == null
                      ? "Completed the upgrade to " + completed.program()
                      : "Began to restart the "
                          + next.phase().name().toLowerCase(Locale.ROOT)
                          + " for the upgrade";
                });
  }

  /** Ends an upgrade that waits for a host. Services that have switched keep their release. */
  public static Change abandon() {
    return context ->
        step(context)
            .editUnvalidated(
                (edit, state) -> {
                  if (Upgrade.of(state.cib()).isEmpty()) {
                    return "No upgrade is in progress";
                  }
                  end(edit, state);
                  return "Ended the upgrade without waiting for all hosts";
                });
  }

  private static void end(ConfigurationEdit edit, Reply.State state) {
    if (!Booleans.isTrue(Cibs.properties(state.cib()).get(FORMER_MAINTENANCE))) {
      edit.property(MAINTENANCE, null);
    }
    edit.property(FORMER_MAINTENANCE, null).property(Upgrade.PROPERTY, null);
  }

  /**
   * Restores what the status has lost when all members restarted: a node's transient attributes,
   * such as promotion scores, and on a member also the tickets. Newer values stay.
   *
   * @param former the CIB from just before the restart of that node. Its existence proves that the
   *     host has not rebooted, so that no other site can have been given a ticket
   */
  public static Change restoreStatus(Element former, String node) {
    return context -> {
      Element current = context.state().cib();
      Map<String, String> missing =
          new TreeMap<>(Adoption.attributes(former).getOrDefault(node, Map.of()));
      missing.keySet().removeAll(NodeState.of(current, node).attributes().keySet());
      missing.forEach(
          (name, value) ->
              context.submit(
                  new Command.SubmitEvent(new Event.AttributeChanged(node, name, value)),
                  "Restored " + name));
      if (!NodeState.of(current, node).isExecutor()) {
        TicketRecord.of(current)
            .resumptions(Cibs.nowSeconds())
            .forEach(
                grant ->
                    context.submit(
                        new Command.SubmitEvent(grant), "Restored ticket " + grant.ticket()));
      }
    };
  }
}
