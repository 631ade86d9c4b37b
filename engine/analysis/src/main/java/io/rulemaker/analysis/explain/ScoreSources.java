package io.rulemaker.analysis.explain;

import io.rulemaker.cib.edit.AgentEntries;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.controller.report.Factor.Type;
import io.rulemaker.rules.place.NodeBan;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.place.NegativePreferences;
import java.util.Map;
import java.util.Set;

/**
 * Provides descriptions and hints for score sources. A score source is the name that the scheduler
 * records with each score: a constraint ID, a rule, or an internal name.
 */
final class ScoreSources {
  /** The score source for an instance whose agent has not set a promotion score. */
  static final String NO_PROMOTION_SCORE = "no promotion score";

  /** The score source for the promotion score that an agent has set. */
  static final String PROMOTION_SCORE = "promotion score";

  /** The source of a ban for lack of capacity. */
  static final String NO_CAPACITY = "__limit_utilization__";

  /**
   * The sources of bans that are only a consequence of another obstacle: an unavailable node, a
   * removed instance or a ban on the whole clone.
   */
  private static final Set<String> CONSEQUENCES =
      Set.of("node not available", "removed instance", "not allowed for its clone");

  /** The sources of bans that a failure on one node causes on all nodes. */
  static final Set<String> FAILURES_EVERYWHERE = Set.of("fatal-error", "fail-stop");

  /** The sources of bans on the node of a failure. */
  private static final Set<String> FAILURES =
      Set.of(
          NodeBan.FAIL_LIMIT,
          "__stop_fail__",
          "__action_migration_auto__",
          "hard-error",
          "masked-probe-failure");

  private static final String NO_TICKET = "this site does not hold the ticket";

  /** The hints for bans by tickets, which the ticket names complete. */
  static final Map<String, String> TICKETS =
      Map.of(
          "__stateful_without_ticket__",
          NO_TICKET,
          "__no_ticket__",
          NO_TICKET,
          "__loss_of_ticket__",
          NO_TICKET,
          "__ticket_standby__",
          "this site is in standby for the ticket");

  private static final String UNHEALTHY = "the node's health attributes report a problem";

  /**
   * The descriptions of the score sources that are built into the scheduler; %s is the resource.
   */
  private static final Map<String, String> SOURCE_DESCRIPTIONS =
      Map.ofEntries(
          Map.entry(NO_PROMOTION_SCORE, "its agent has not set a promotion score on this node"),
          Map.entry(
              "ignored promotion score",
              "its promotion score counts only where it has been probed and may run"),
          Map.entry(NO_CAPACITY, "%s exceeds the free capacity of this node (utilization)"),
          Map.entry(PROMOTION_SCORE, "set by its agent"),
          Map.entry(
              "instance limit per node",
              "the instance limit for this node is reached (clone-node-max)"),
          Map.entry("clone:limit_reached", "the instance limit is reached (clone-max)"),
          Map.entry(
              "exclusive discovery",
              "%s runs only on nodes with a resource-discovery=exclusive constraint"),
          Map.entry("structure", "%s cannot run on this node because of its parent resource"),
          Map.entry("node not available", "the node cannot run resources now"),
          Map.entry("removed instance", "%s exceeds clone-max"),
          Map.entry("fail-stop", "%s failed with on-fail=stop"),
          Map.entry(
              "multiple-active", "%s was active on several nodes (multiple-active=stop_only)"),
          Map.entry("__stop_fail__", "%s failed to stop on this node"),
          Map.entry("__action_migration_auto__", "%s failed on this node with on-fail=migrate"),
          Map.entry("hard-error", "the agent reported a hard error"),
          Map.entry("fatal-error", "the agent reported a fatal error, which excludes all nodes"),
          Map.entry("masked-probe-failure", "its probe failed"),
          Map.entry(
              "wasted capacity", "%s would displace a running resource, and then could not start"),
          Map.entry("failed-unfencing", "the node could not be unfenced"),
          Map.entry("possible-holder", "another node may still be running it"),
          Map.entry("__removed_do_not_run__", "%s was removed from the configuration"),
          Map.entry("not_managed_default", "%s is unmanaged and stays on its current node"),
          Map.entry("target-role", "%s is disabled (target-role)"));

  /**
   * Hints for bans whose cause lies outside the configuration, by source name. They never suggest
   * configuration changes, which must first be verified by a simulation.
   */
  private static final Map<String, String> HINTS =
      Map.ofEntries(
          Map.entry("hard-error", "check the agent and its software on this node"),
          Map.entry("fatal-error", "check the resource's parameters"),
          Map.entry("masked-probe-failure", "check the agent's dependencies on this node"),
          Map.entry(
              NO_PROMOTION_SCORE,
              "the agent sets one when the instance is ready for promotion; check its log"),
          Map.entry("shutdown-lock", "it is locked to a node that was shut down"),
          Map.entry("migrate-on-red", UNHEALTHY),
          Map.entry("progressive", UNHEALTHY),
          Map.entry("custom", UNHEALTHY),
          Map.entry("only-green", UNHEALTHY));

  private ScoreSources() {}

  /** Returns whether a source is built into the scheduler, not a constraint or a custom policy. */
  static boolean isInternal(String source) {
    return SOURCE_DESCRIPTIONS.containsKey(source);
  }

  /** Classifies a source that is neither a constraint nor a custom rule. */
  static Type type(String source) {
    if (source.equals(NO_CAPACITY)) {
      return Type.CAPACITY;
    }
    return FAILURES.contains(source) || FAILURES_EVERYWHERE.contains(source)
        ? Type.FAILURE
        : Type.CONDITION;
  }

  /** Returns whether a ban is merely a consequence of a condition that is reported separately. */
  static boolean isConsequence(String source) {
    return CONSEQUENCES.contains(source);
  }

  /**
   * Names the origin of a colocation: its constraint or rule, or the group or container that
   * implies it.
   */
  static String name(Colocation by) {
    if (by.explicit()) {
      return by.id();
    }
    return by.dependent().parent instanceof Group group && by.primary().parent == group
        ? "group " + InstanceIds.stripInstanceNumber(group.id)
        : "the placement of " + by.primary().id;
  }

  /** Returns whether a source only keeps the penalties of custom rules from acting as bans. */
  static boolean isOffset(String source) {
    return source.equals(NegativePreferences.SOURCE);
  }

  /** Returns a short description of a source that is not a custom rule. */
  static String meaning(String source) {
    String known = SOURCE_DESCRIPTIONS.get(source);
    if (known != null) {
      return known.formatted("").strip();
    }
    if (isOffset(source)) {
      return "added to every allowed node";
    }
    if (isConsequence(source)) {
      return "its clone cannot run on this node";
    }
    return "constraint";
  }

  /** Describes the effect of an {@link #isInternal internal} source on a resource. */
  static String sentence(String source, String resource) {
    return SOURCE_DESCRIPTIONS.get(source).formatted(resource);
  }

  /** Returns a hint about a ban, prefixed with ": "; empty if there is none. */
  static String hint(String source) {
    String hint = HINTS.getOrDefault(source, TICKETS.get(source));
    if (hint != null) {
      return ": " + hint;
    }
    if (source.startsWith(AgentEntries.DRBD_FENCE_PREFIX)) {
      return ": DRBD removes the constraint once the data is in sync; do not remove it manually";
    }
    return source.startsWith("cli-ban-") || source.startsWith("cli-prefer-")
        ? ": a move or ban command created the constraint"
        : "";
  }
}
