package io.rulemaker.admin;

import static io.rulemaker.admin.common.AdminException.Kind.CONDITION_NOT_MET;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.TIMEOUT;
import static io.rulemaker.scheduler.config.WatchdogOptions.DEVICE_PROPERTY;
import static io.rulemaker.scheduler.config.WatchdogOptions.PROPERTY;

import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeContext;
import io.rulemaker.admin.change.ConvergenceWaiter;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.status.FenceVerificationHistory;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.WatchdogPromise;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Reply.WatchdogStatus;
import io.rulemaker.scheduler.config.BrokerOutagePolicy;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.scheduler.config.TimeoutCheck;
import io.rulemaker.scheduler.config.WatchdogOptions;
import io.rulemaker.scheduler.fence.FenceDeviceCoverage;
import io.rulemaker.scheduler.model.Cluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Enables and disables watchdog fencing for the whole cluster. Safety does not depend on the order
 * of these steps: the leader relies on a watchdog only after its member has made a {@link
 * WatchdogPromise}.
 */
public final class WatchdogChanges {
  private static final int TIMEOUT_SECONDS = 30;

  private WatchdogChanges() {}

  /**
   * Makes every member arm its watchdog, and then enables watchdog fencing. Changes nothing if a
   * node cannot comply or, unless the change is forced, reports a risk. Reverts the change if a
   * device fails when it is armed.
   *
   * @param timeoutMs the timeout of the devices, 2 s to 10 min
   */
  public static Change enable(long timeoutMs) {
    if (!WatchdogOptions.isValidDeviceTimeout(timeoutMs)) {
      throw INVALID_ARGUMENT.exception(
          "Invalid watchdog timeout '%s': expected %s.",
          text(timeoutMs), WatchdogOptions.DEVICE_RANGE);
    }
    return Change.uninterruptible(armAndEnable(timeoutMs));
  }

  private static Change armAndEnable(long timeoutMs) {
    return context -> {
      Reply.State state = context.state();
      Map<String, WatchdogStatus> members = statuses(context);
      requireCompliance(state, members, timeoutMs, context.options().force());
      risks(state, members).forEach(risk -> context.warn("warning: " + risk));
      warnIfWitnessIsDisconnected(context, state);
      ClusterProperties before = properties(state);
      // Keep a minimum wait that the operator has configured.
      String wait = new WatchdogOptions(before::value).isEnabled() ? before.value(PROPERTY) : "-1";
      Change.Edit last =
          (edit, current) -> {
            enable(edit, timeoutMs, wait);
            return "Enabled watchdog fencing";
          };
      if (context.options().dryRun()) {
        context.dependOnWholeConfiguration().edit(last);
        return;
      }
      try {
        arm(context, members, timeoutMs);
        context.dependOnWholeConfiguration().edit(last);
      } catch (AdminException e) {
        set(
            context,
            before.value(DEVICE_PROPERTY),
            before.value(PROPERTY),
            "Restored the previous watchdog settings");
        throw e;
      }
      awaitPromises(context);
    };
  }

  private static ConfigurationEdit enable(ConfigurationEdit edit, long timeoutMs, String wait) {
    return edit.property(DEVICE_PROPERTY, text(timeoutMs))
        .property(PROPERTY, wait)
        .property("stonith-enabled", "true");
  }

  /** Disables watchdog fencing. Each member disarms its device once no node relies on it. */
  public static Change disable() {
    return context -> {
      context
          .dependOnWholeConfiguration()
          .edit(
              (edit, state) -> {
                edit.property(PROPERTY, "0").property(DEVICE_PROPERTY, "0");
                return "Disabled watchdog fencing";
              });
      warnIfDevicesAreUnverified(context);
      if (!context.options().dryRun()
          && !ConvergenceWaiter.poll(TIMEOUT_SECONDS, () -> armed(context).isEmpty())) {
        throw TIMEOUT.exception(
            "The watchdog is still armed on %s. See the service log there for the reason.",
            armed(context));
      }
    };
  }

  private static void warnIfDevicesAreUnverified(ChangeContext context) {
    Reply.State state = context.state();
    Map<String, Long> verifiedAt = FenceVerificationHistory.of(state, Cibs.observe(state.cib()));
    verifiedAt.values().removeIf(seconds -> seconds > 0);
    if (!verifiedAt.isEmpty()) {
      context.warn(
          "warning: failover now depends on fence devices that are not verified for %s; run 'rulemaker fence check'"
              .formatted(String.join(", ", verifiedAt.keySet())));
    }
  }

  private static List<String> armed(ChangeContext context) {
    Map<String, WatchdogStatus> members = statuses(context);
    return members.keySet().stream().filter(node -> members.get(node).armed()).toList();
  }

  private static void requireCompliance(
      Reply.State state, Map<String, WatchdogStatus> members, long timeoutMs, boolean force) {
    ConfigurationEdit edit = enable(new ConfigurationEdit(state.cib()), timeoutMs, "-1");
    Element enabled = Cibs.with(state.cib(), edit.property("have-watchdog", "true").result());
    List<String> problems = new ArrayList<>(TimeoutCheck.errors(enabled, LossDetection.MIN_MS));
    Cluster cluster = Cibs.observe(enabled);
    FenceDeviceCoverage coverage = new FenceDeviceCoverage(cluster);
    if (coverage.lacksThirdVote()) {
      problems.add(
          "watchdogs cannot fence in a two-node cluster without a witness; run 'rulemaker cluster"
              + " witness add HOST' first");
    }
    problems.addAll(problems(members));
    cluster.nodes.stream()
        .filter(node -> node.remote && coverage.isUnfenceable(node))
        .map(node -> node.name + ": a watchdog cannot fence an executor; give it a fence device")
        .forEach(problems::add);
    String hint = problems.isEmpty() ? " Use --force to accept the risk." : "";
    if (!force) {
      risks(state, members).stream()
          .filter(risk -> !problems.contains(risk))
          .forEach(problems::add);
    }
    if (!problems.isEmpty()) {
      throw CONDITION_NOT_MET.exception(
          "Cannot enable watchdog fencing, nothing was changed: %s.%s",
          String.join(". ", problems), hint);
    }
  }

  private static List<String> risks(Reply.State state, Map<String, WatchdogStatus> members) {
    List<String> risks = new ArrayList<>();
    if (properties(state).brokerOutagePolicy().usesBrokers()) {
      risks.add(BrokerOutagePolicy.WATCHDOG_RISK);
    }
    members.forEach(
        (node, status) -> status.risks().forEach(risk -> risks.add(node + ": " + risk)));
    return risks;
  }

  private static void warnIfWitnessIsDisconnected(ChangeContext context, Reply.State state) {
    for (PeerLink link : state.links()) {
      if (link.node().equals(PeerLink.WITNESS) && link.awaited()) {
        context.warn(
            "warning: watchdog fencing may need the vote of the witness (%s), which is not connected: %s"
                .formatted(link.address(), link.obstacle()));
      }
    }
  }

  /** Arms the devices and reports their timeouts, or fails if one cannot be armed. */
  private static void arm(
      ChangeContext context, Map<String, WatchdogStatus> members, long timeoutMs)
      throws EditException {
    ClusterProperties before = properties(context.state());
    // A member changes the timeout of an armed device only while the cluster does not rely on it.
    boolean suspends =
        new WatchdogOptions(before::value).isEnabled()
            && members.values().stream().anyMatch(each -> each.armed() && !uses(each, timeoutMs));
    if (suspends || !text(timeoutMs).equals(before.value(DEVICE_PROPERTY))) {
      set(
          context,
          text(timeoutMs),
          suspends ? "0" : before.value(PROPERTY),
          "Set the watchdog timeout to "
              + text(timeoutMs)
              + (suspends ? ", and suspended watchdog fencing until it applies" : ""));
    }
    Map<String, WatchdogStatus> latest = new TreeMap<>();
    ConvergenceWaiter.poll(
        TIMEOUT_SECONDS,
        () -> {
          latest.putAll(statuses(context));
          return !problems(latest).isEmpty()
              || latest.values().stream().allMatch(each -> uses(each, timeoutMs));
        });
    List<String> problems = new ArrayList<>(problems(latest));
    if (problems.isEmpty()) {
      latest.keySet().stream()
          .filter(node -> !uses(latest.get(node), timeoutMs))
          .forEach(node -> problems.add(node + ": timed out; see its service log"));
    }
    if (!problems.isEmpty()) {
      throw CONDITION_NOT_MET.exception(
          "Cannot arm the watchdogs: %s.", String.join(". ", problems));
    }
    latest.forEach((node, status) -> context.note(node + ": " + describe(status)));
  }

  private static String describe(WatchdogStatus status) {
    String armed = "watchdog armed with a timeout of " + text(status.confirmedMs());
    return status.resetMs() > status.confirmedMs()
        ? armed + "; failover allows " + text(status.resetMs()) + " for the reset by this driver"
        : armed;
  }

  private static void set(ChangeContext context, String timeout, String wait, String description)
      throws EditException {
    // While watchdog fencing is suspended, the cluster may have no means of fencing.
    context
        .dependOnWholeConfiguration()
        .editUnvalidated(
            (edit, state) -> {
              edit.property(DEVICE_PROPERTY, timeout).property(PROPERTY, wait);
              return description;
            });
  }

  /** Waits until the leader can fence every member. */
  private static void awaitPromises(ChangeContext context) {
    if (new WatchdogOptions(properties(context.state())::value).inMaintenance()) {
      context.warn("warning: watchdog fencing is suspended until maintenance mode ends");
    } else if (!ConvergenceWaiter.poll(TIMEOUT_SECONDS, () -> isEffective(context.state()))) {
      throw TIMEOUT.exception(
          "The watchdogs are armed, but cannot fence every member yet. Run 'rulemaker status' for"
              + " the reason, such as a witness that has no vote.");
    }
  }

  private static boolean isEffective(Reply.State state) {
    return properties(state).flag("have-watchdog", false)
        && NodeState.privateValues(state.cib(), WatchdogPromise.ATTRIBUTE)
            .keySet()
            .containsAll(members(state));
  }

  private static Map<String, WatchdogStatus> statuses(ChangeContext context) {
    Reply.State state = context.state();
    List<String> members = members(state);
    if (!members.contains(state.node())) {
      throw INVALID_ARGUMENT.exception(
          "'%s' is not a member. Run the command on one of %s.", state.node(), members);
    }
    Map<String, WatchdogStatus> statuses = new TreeMap<>();
    for (String node : members) {
      Reply reply =
          state.members().contains(node)
              ? context.connection().ask(new Command.GetWatchdog(node))
              : null;
      if (reply != null && reply.isRefused(Reply.Kind.DENIED)) {
        throw AdminException.of(reply);
      }
      statuses.put(
          node,
          reply instanceof WatchdogStatus status
              ? status
              : WatchdogStatus.disarmed(
                  "it is unreachable; start its service, or remove it from the cluster",
                  List.of()));
    }
    return statuses;
  }

  private static List<String> problems(Map<String, WatchdogStatus> members) {
    return members.entrySet().stream()
        .filter(member -> !member.getValue().problem().isEmpty())
        .map(member -> member.getKey() + ": " + member.getValue().problem())
        .toList();
  }

  private static List<String> members(Reply.State state) {
    return Members.of(state.cib()).map(all -> List.copyOf(all.names())).orElse(state.members());
  }

  private static boolean uses(WatchdogStatus status, long timeoutMs) {
    return status.armed() && status.requestedMs() == timeoutMs;
  }

  private static ClusterProperties properties(Reply.State state) {
    return ClusterProperties.of(state.cib(), Cibs.nowSeconds());
  }

  private static String text(long ms) {
    return ms % 1_000 == 0 ? ms / 1_000 + "s" : ms + "ms";
  }
}
