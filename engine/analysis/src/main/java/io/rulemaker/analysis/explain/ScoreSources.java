package io.rulemaker.analysis.explain;

import io.rulemaker.cib.edit.AgentEntries;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.controller.report.Factor.Type;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.place.NegativePreferences;
import java.util.Map;
import java.util.regex.Pattern;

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
   * Matches the sources of bans that are only a consequence of another obstacle: an unavailable
   * node, a removed instance or a ban on the whole clone.
   */
  private static final Pattern CONSEQUENCE =
      Pattern.compile("node not available|removed instance|not allowed for .*");

  private static final String GROUP = "group ";
  private static final String PLACEMENT_OF = "the placement of ";
  private static final String NO_TICKET = "this site does not hold the ticket";
  private static final String UNHEALTHY = "the node's health attributes report a problem";

  /** The descriptions of score sources that are built into the scheduler, by source name. */
  private static final Map<String, String> SOURCE_DESCRIPTIONS =
      Map.ofEntries(
          Map.entry(NO_PROMOTION_SCORE, "its agent has not set a promotion score on this node"),
          Map.entry(NO_CAPACITY, "exceeds the free capacity of this node (utilization)"),
          Map.entry(PROMOTION_SCORE, "set by its agent"),
          Map.entry(
              "instance limit per node",
              "the instance limit for this node is reached (clone-node-max)"),
          Map.entry("clone:limit_reached", "the instance limit is reached (clone-max)"),
          Map.entry(
              "exclusive discovery",
              "runs only on nodes with a resource-discovery=exclusive constraint"),
          Map.entry("structure", "cannot run on this node because of its parent resource"),
          Map.entry("node not available", "the node cannot run resources now"),
          Map.entry("removed instance", "exceeds clone-max"),
          Map.entry("fail-stop", "failed with on-fail=stop"),
          Map.entry("multiple-active", "was active on several nodes (multiple-active=stop_only)"),
          Map.entry("__stop_fail__", "failed to stop on this node"),
          Map.entry("__action_migration_auto__", "failed on this node with on-fail=migrate"),
          Map.entry("hard-error", "cannot run on this node: the agent reported a hard error"),
          Map.entry("fatal-error", "cannot run on any node: the agent reported a fatal error"),
          Map.entry("masked-probe-failure", "cannot run on this node: its probe failed"),
          Map.entry("possible-holder", "another node may still be running it"),
          Map.entry("__removed_do_not_run__", "was removed from the configuration"),
          Map.entry("not_managed_default", "is unmanaged and stays on its current node"),
          Map.entry("target-role", "is disabled (target-role)"));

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
          Map.entry("__stateful_without_ticket__", NO_TICKET),
          Map.entry("__no_ticket__", NO_TICKET),
          Map.entry("__loss_of_ticket__", NO_TICKET),
          Map.entry("__ticket_standby__", "this site is in standby for the ticket"),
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
    return source.matches(".*(fail|-error|_migration_auto).*") ? Type.FAILURE : Type.CONDITION;
  }

  /** Returns whether a ban is merely a consequence of a condition that is reported separately. */
  static boolean isConsequence(String source) {
    return CONSEQUENCE.matcher(source).matches();
  }

  /** Returns the name of a score source, without the reason text that a custom rule appends. */
  static String name(String source) {
    int text = ruleTextIndex(source);
    return text > 0 ? source.substring(0, text - 2) : source;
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
        ? GROUP + InstanceIds.stripInstanceNumber(group.id)
        : PLACEMENT_OF + by.primary().id;
  }

  /** Names a source within a sentence, after "because of". */
  static String phrase(String source) {

    boolean isPhrase =
        isRule(source) || source.startsWith(GROUP) || source.startsWith(PLACEMENT_OF);
    return isPhrase ? source : "'" + source + "'";
  }

  /** Returns whether a source only keeps the penalties of custom rules from acting as bans. */
  static boolean isOffset(String source) {
    return source.equals(NegativePreferences.SOURCE);
  }

  static boolean isRule(String source) {
    return source.startsWith("rule \"");
  }

  /** Returns the index of REASON in {@code rule "NAME" (FILE): REASON}, or 0 if it is absent. */
  private static int ruleTextIndex(String source) {
    int end = isRule(source) ? source.indexOf("): ") : -1;
    return end < 0 ? 0 : end + 3;
  }

  /** Returns a short description of a source. */
  static String meaning(String source) {
    String known = SOURCE_DESCRIPTIONS.get(source);
    if (known != null) {
      return known;
    }
    if (isOffset(source)) {
      return "added to every allowed node";
    }
    if (isConsequence(source)) {
      return "its clone cannot run on this node";
    }
    int text = ruleTextIndex(source);
    return text > 0 ? source.substring(text) : isRule(source) ? "policy" : "constraint";
  }

  /** Returns a hint about a ban, prefixed with ": "; empty if there is none. */
  static String hint(String source) {
    if (HINTS.containsKey(source)) {
      return ": " + HINTS.get(source);
    }
    if (source.startsWith(AgentEntries.DRBD_FENCE_PREFIX)) {
      return ": DRBD removes the constraint once the data is in sync; do not remove it manually";
    }
    return source.startsWith("cli-ban-") || source.startsWith("cli-prefer-")
        ? ": a move or ban command created the constraint"
        : "";
  }
}
