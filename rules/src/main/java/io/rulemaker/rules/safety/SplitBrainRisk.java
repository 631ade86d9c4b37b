package io.rulemaker.rules.safety;

import io.rulemaker.rules.demand.OnFailDemand;
import io.rulemaker.rules.demand.QuorumDemand;
import io.rulemaker.rules.observe.FailureReaction;
import io.rulemaker.rules.observe.Management;
import io.rulemaker.rules.observe.ManagementSetting;
import io.rulemaker.rules.observe.OnFailSetting;
import io.rulemaker.rules.observe.QuorumPosture;
import io.rulemaker.rules.observe.QuorumSetting;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The ways in which the value of a conclusion can let a resource be active on several nodes. A rule
 * that draws such a conclusion must be annotated with {@code EndangersData}.
 */
public enum SplitBrainRisk {
  IGNORES_QUORUM("ignores the loss of quorum, so that two partitions can run the same resource"),
  IGNORES_FAILED_STOP(
      "ignores a failed stop, demote or migration, so that the resource can start or be promoted"
          + " on another node while it is still active"),
  SKIPS_PROBES("disables probes, so that an active resource can be started a second time"),
  MANAGES_RELEASED_RESOURCE(
      "manages a resource that is unmanaged or in maintenance, which an operator may be running on"
          + " another node");

  private static final List<String> RELEASING_OPERATIONS =
      List.of("stop", "demote", "migrate_to", "migrate_from");

  private final String description;

  SplitBrainRisk(String description) {
    this.description = description;
  }

  /** Returns the error text for a rule that lacks the annotation. Callers prepend its name. */
  public String problem() {
    return description + "; add @EndangersData after its name to accept the risk of split brain";
  }

  /** Returns the risk of a conclusion of a supplementary rule. */
  public static Optional<SplitBrainRisk> of(Object conclusion) {
    if (conclusion instanceof QuorumDemand demand && ignores(demand.policy())) {
      return Optional.of(IGNORES_QUORUM);
    }
    return conclusion instanceof OnFailDemand demand
            && ignores(demand.onFail())
            && releases(demand.operation())
        ? Optional.of(IGNORES_FAILED_STOP)
        : Optional.empty();
  }

  /**
   * Returns the risk of the conclusion that an override draws from a query fact. A conclusion that
   * repeats what the operator has configured adds no risk.
   */
  public static Optional<SplitBrainRisk> of(Record question, Object answer) {
    if (question instanceof QuorumSetting setting && answer instanceof QuorumPosture posture) {
      boolean configured =
          ignores(setting.policy()) && !(setting.fencingEnabled() && setting.thirdNode());
      return when(ignores(posture.policy()) && !configured, IGNORES_QUORUM);
    }
    if (question instanceof OnFailSetting failed && answer instanceof FailureReaction reaction) {
      boolean added = ignores(reaction.reaction()) && !ignores(failed.onFail());
      return when(added && releases(failed.task()), IGNORES_FAILED_STOP);
    }
    if (question instanceof ManagementSetting setting && answer instanceof Management state) {
      boolean released =
          setting.releasedByUser() || setting.maintenance() || setting.clusterMaintenance();
      return when(state.managed() && released, MANAGES_RELEASED_RESOURCE);
    }
    return Optional.empty();
  }

  /** Returns whether an on-fail or no-quorum-policy value, which may be null, means ignore. */
  public static boolean ignores(String value) {
    return "ignore".equalsIgnoreCase(value) || "nothing".equalsIgnoreCase(value);
  }

  /** Returns whether a successful operation stops or demotes a resource, or moves it off a node. */
  public static boolean releases(String operation) {
    return RELEASING_OPERATIONS.contains(operation.toLowerCase(Locale.ROOT));
  }

  private static Optional<SplitBrainRisk> when(boolean condition, SplitBrainRisk risk) {
    return condition ? Optional.of(risk) : Optional.empty();
  }
}
