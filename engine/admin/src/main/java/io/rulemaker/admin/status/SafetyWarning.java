package io.rulemaker.admin.status;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.fencing.sbd.SbdProblems;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.config.BrokerOutagePolicy;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.scheduler.config.DiskHealth;
import io.rulemaker.scheduler.config.WatchdogOptions;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.policy.DisabledPolicy;
import io.rulemaker.scheduler.policy.PolicyRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A condition that blocks a resource, or would turn the next failure into an outage or a split
 * brain. The status, the web console, the metrics and the health endpoint all show the same
 * warnings.
 *
 * @param node the affected node; null if the whole cluster is affected
 * @param message the condition, its consequence and its fix, in one line
 */
public record SafetyWarning(Kind kind, String node, String message) {
  /** The private node attribute that lists a node's overdue monitors. */
  public static final String OVERDUE_MONITORS = "rulemaker-overdue-monitors";

  /** The private node attribute with the reason why a member cannot compute decisions. */
  public static final String DECISION_OBSTACLE = "rulemaker-decision-obstacle";

  private static final SafetyWarning FENCING_DISABLED =
      new SafetyWarning(
          Kind.FENCING_DISABLED,
          null,
          "Fencing is disabled. A network failure can run a resource on two nodes and corrupt its"
              + " data. Configure fencing, then run 'rulemaker property set"
              + " stonith-enabled=true'.");

  private static final SafetyWarning WATCHDOGS_ON_KAFKA =
      new SafetyWarning(
          Kind.WATCHDOG_UNSAFE,
          null,
          "Watchdog fencing is unsafe: "
              + BrokerOutagePolicy.WATCHDOG_RISK
              + ", and run 'rulemaker cluster watchdog disable'.");

  /** The type of a warning. */
  public enum Kind {
    FENCING_DISABLED,
    DATA_DIRECTORY_UNWRITABLE,
    SBD_NOT_READY,
    WATCHDOG_UNSAFE,
    POSSIBLE_HOLDER,
    POLICY_DISABLED,
    POLICY_CONFLICT,
    POLICY_ENDANGERS_DATA,
    MONITOR_OVERDUE,
    CANNOT_DECIDE;

    /** Returns the stable machine-readable identifier, such as {@code sbd-not-ready}. */
    public String id() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** Returns all current warnings. */
  public static List<SafetyWarning> of(Reply.State state, Cluster cluster) {
    List<SafetyWarning> warnings = new ArrayList<>(withoutSbd(state));
    SbdProblems.byNode(state.cib(), cluster)
        .forEach((node, problem) -> warnings.add(sbdNotReady(node, problem)));
    return warnings;
  }

  /** Returns all warnings except those about SBD, which are expensive to compute. */
  public static List<SafetyWarning> withoutSbd(Reply.State state) {
    List<SafetyWarning> warnings = new ArrayList<>();
    ClusterProperties properties = ClusterProperties.of(state.cib(), Cibs.nowSeconds());
    if (!properties.fencingEnabled()) {
      warnings.add(FENCING_DISABLED);
    } else if (new WatchdogOptions(properties::value).isEnabled()) {
      if (properties.brokerOutagePolicy().usesBrokers()) {
        warnings.add(WATCHDOGS_ON_KAFKA);
      }
      NodeState.privateValues(state.cib(), WatchdogOptions.RISK_ATTRIBUTE)
          .forEach((node, risk) -> warnings.add(watchdogUnsafe(node, risk)));
    }
    NodeState.privateValues(state.cib(), DiskHealth.ATTRIBUTE)
        .forEach((node, reason) -> warnings.add(unwritable(node, reason)));
    NodeState.privateValues(state.cib(), OVERDUE_MONITORS)
        .forEach((node, monitors) -> warnings.add(overdue(node, monitors)));
    NodeState.privateValues(state.cib(), DECISION_OBSTACLE)
        .forEach((node, reason) -> warnings.add(cannotDecide(node, reason)));
    for (Holder holder : Holder.read(state.cib(), Holder.REPORTED)) {
      warnings.add(new SafetyWarning(Kind.POSSIBLE_HOLDER, holder.node(), holder.describe()));
    }
    addPolicyWarnings(PolicyRecord.of(state.cib()), warnings);
    return warnings;
  }

  private static void addPolicyWarnings(PolicyRecord policies, List<SafetyWarning> warnings) {
    for (DisabledPolicy policy : policies.disabled()) {
      warnings.add(new SafetyWarning(Kind.POLICY_DISABLED, null, policy.message()));
    }
    for (String conflict : policies.report().conflicts()) {
      warnings.add(new SafetyWarning(Kind.POLICY_CONFLICT, null, "Policy conflict: " + conflict));
    }
    for (String rule : policies.report().unsafeRules()) {
      String message = "DATA AT RISK: a rule with @EndangersData can cause split brain: " + rule;
      warnings.add(new SafetyWarning(Kind.POLICY_ENDANGERS_DATA, null, message));
    }
  }

  private static SafetyWarning overdue(String node, String monitors) {
    return new SafetyWarning(
        Kind.MONITOR_OVERDUE,
        node,
        ("Monitors are overdue on %s, so the state of their resources is unknown: %s. Check that"
                + " host for hung mounts and long-running operations.")
            .formatted(node, monitors));
  }

  private static SafetyWarning cannotDecide(String node, String reason) {
    return new SafetyWarning(
        Kind.CANNOT_DECIDE,
        node,
        ("%s cannot compute decisions, so it cannot lead a failover (%s). Check its memory, its"
                + " installation and the log of its service.")
            .formatted(node, reason));
  }

  private static SafetyWarning sbdNotReady(String node, String problem) {
    return new SafetyWarning(Kind.SBD_NOT_READY, node, "SBD cannot fence " + node + ": " + problem);
  }

  private static SafetyWarning watchdogUnsafe(String node, String risk) {
    return new SafetyWarning(
        Kind.WATCHDOG_UNSAFE, node, "Watchdog fencing is unsafe on " + node + ": " + risk + ".");
  }

  private static SafetyWarning unwritable(String node, String reason) {
    return new SafetyWarning(
        Kind.DATA_DIRECTORY_UNWRITABLE,
        node,
        ("The data directory of %s is not writable (%s). If the node fails to store a vote, it"
                + " cannot follow a new leader and may be fenced. Fix its disk, or evacuate it with"
                + " 'rulemaker node standby --until-restart %s'.")
            .formatted(node, reason, node));
  }

  /** Returns the warning as a line of command output. */
  public String line() {
    return "WARNING: " + message;
  }
}
