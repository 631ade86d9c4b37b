package io.rulemaker.rules.safety;

import io.rulemaker.rules.act.QuorumVerdict;
import io.rulemaker.rules.act.StopInstances;
import io.rulemaker.rules.demand.CapacityDemand;
import io.rulemaker.rules.demand.FailureLimit;
import io.rulemaker.rules.demand.OnFailDemand;
import io.rulemaker.rules.demand.QuorumDemand;
import io.rulemaker.rules.fence.NodeFate;
import io.rulemaker.rules.fence.WaitForFencing;
import io.rulemaker.rules.observe.FailureReaction;
import io.rulemaker.rules.observe.Management;
import io.rulemaker.rules.observe.QuorumPosture;
import io.rulemaker.rules.observe.Requirement;
import io.rulemaker.rules.order.OrderStrictness;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Ranks conflicting conclusions about the same setting, so that the safer value wins. */
public final class SafetyOrder {
  private static final List<String> QUORUM = List.of("stop", "fence", "demote", "freeze", "ignore");

  private static final List<String> ON_FAIL =
      List.of(
          "fence",
          "reset-remote",
          "block",
          "standby",
          "stop",
          "migrate",
          "restart-container",
          "restart",
          "demote",
          "ignore");

  private static final List<String> REQUIRES = List.of("unfencing", "fencing", "quorum", "nothing");
  private static final List<String> STRICTNESS = List.of("mandatory", "serialize", "optional");
  private static final List<String> MANAGEMENT = List.of("maintenance", "unmanaged", "managed");
  private static final List<String> START = List.of("block", "undecided", "unpromoted", "run");
  private static final List<String> FATE = List.of("fence", "fence_with_launcher", "shut_down");

  private SafetyOrder() {}

  /**
   * The value that a conclusion gives to a setting. Two conclusions conflict if they have the same
   * name but different values.
   *
   * @param name the setting, as shown to operators
   * @param rank lower is safer
   */
  public record Setting(String name, String value, long rank) {}

  /** Returns the setting of a conclusion, or empty if conclusions of its type have no order. */
  public static Optional<Setting> of(Object conclusion) {
    return Optional.ofNullable(ofDemand(conclusion))
        .or(() -> Optional.ofNullable(ofBuiltIn(conclusion)));
  }

  private static Setting ofDemand(Object conclusion) {
    if (conclusion instanceof QuorumDemand demand) {
      return ranked("no-quorum-policy", demand.policy(), QUORUM);
    } else if (conclusion instanceof OnFailDemand demand) {
      String name = "on-fail of " + demand.operation() + " of " + demand.resource();
      return ranked(name, demand.onFail(), ON_FAIL);
    } else if (conclusion instanceof FailureLimit limit) {
      long rank = limit.threshold() == 0 ? Long.MAX_VALUE : limit.threshold(); // 0 is no limit.
      return new Setting("the failure limit of " + limit.resource(), "" + limit.threshold(), rank);
    } else if (conclusion instanceof CapacityDemand demand) {
      String name = "the " + demand.attribute() + " utilization of " + demand.resource();
      return new Setting(name, "" + demand.amount(), -(long) demand.amount());
    }
    return null;
  }

  private static Setting ofBuiltIn(Object conclusion) {
    if (conclusion instanceof QuorumPosture posture) {
      return ranked("no-quorum-policy", posture.policy(), QUORUM);
    } else if (conclusion instanceof FailureReaction reaction) {
      return ranked("on-fail", reaction.reaction(), ON_FAIL);
    } else if (conclusion instanceof Requirement requirement) {
      return ranked("requires", requirement.requires(), REQUIRES);
    } else if (conclusion instanceof OrderStrictness order) {
      return ranked("the kind of an ordering", order.strictness().name(), STRICTNESS);
    } else if (conclusion instanceof Management state) {
      String managed = state.managed() ? "managed" : "unmanaged";
      return ranked("a resource", state.maintenance() ? "maintenance" : managed, MANAGEMENT);
    } else if (conclusion instanceof QuorumVerdict verdict) {
      boolean limited =
          verdict.atMostUnpromoted() && verdict.permission() == QuorumVerdict.Permission.RUN;
      return ranked(
          "a start without quorum", limited ? "unpromoted" : verdict.permission().name(), START);
    } else if (conclusion instanceof NodeFate fate) {
      return ranked("a node", fate.fate().name(), FATE);
    } else if (conclusion instanceof StopInstances stop) {
      return either("multiple-active", !stop.keepExpected(), "stop_start", "stop_unexpected");
    } else if (conclusion instanceof WaitForFencing wait) {
      return either("waiting for fencing", wait.blocking(), "mandatory", "optional");
    }
    return null;
  }

  /** Ranks a value by its position in a list. An unlisted value is the least safe. */
  private static Setting ranked(String name, String value, List<String> safestFirst) {
    String word = value.toLowerCase(Locale.ROOT);
    int index = safestFirst.indexOf(word);
    return new Setting(name, word, index < 0 ? safestFirst.size() : index);
  }

  private static Setting either(String name, boolean isSafer, String safer, String other) {
    return isSafer ? new Setting(name, safer, 0) : new Setting(name, other, 1);
  }
}
