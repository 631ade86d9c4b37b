package io.rulemaker.analysis.explain;

import java.util.Map;
import java.util.regex.Pattern;

/**
 * Provides descriptions and remedies for score sources. A score source is the name that the
 * scheduler records with each score: a constraint ID, a rule, or an internal name.
 */
final class ScoreSources {
  /** The score source for an instance whose agent has not set a promotion score. */
  static final String NO_PROMOTION_SCORE = "no promotion score";

  /** The source of a ban for lack of capacity. */
  static final String NO_CAPACITY = "__limit_utilization__";

  /**
   * Matches the sources of bans that are only a consequence of another obstacle: an unavailable
   * node, a removed instance or a ban on the whole clone.
   */
  private static final Pattern CONSEQUENCE =
      Pattern.compile("node not available|removed instance|not allowed for .*");

  private static final String CLEAN_UP = "fix the cause, then clean up its failures on this node";
  private static final String RESET_HEALTH = "fix the node, then reset its health attribute";

  /** The descriptions of score sources that are built into the scheduler, by source name. */
  private static final Map<String, String> SOURCE_DESCRIPTIONS =
      Map.ofEntries(
          Map.entry(NO_PROMOTION_SCORE, "its agent has not set a promotion score on this node"),
          Map.entry(NO_CAPACITY, "exceeds the free capacity of this node (utilization)"),
          Map.entry("promotion score", "set by its agent"),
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
          Map.entry("__stop_fail__", "failed to stop on this node"),
          Map.entry("__action_migration_auto__", "failed on this node with on-fail=migrate"),
          Map.entry("hard-error", "cannot run on this node: the agent reported a hard error"),
          Map.entry("fatal-error", "cannot run on any node: the agent reported a fatal error"),
          Map.entry("masked-probe-failure", "cannot run on this node: its probe failed"),
          Map.entry("__removed_do_not_run__", "was removed from the configuration"),
          Map.entry("not_managed_default", "is unmanaged and stays on its current node"),
          Map.entry("target-role", "is disabled (target-role)"));

  /** Remedies for sources that ban a resource, by source name. */
  private static final Map<String, String> REMEDY =
      Map.ofEntries(
          Map.entry("__fail_limit__", CLEAN_UP),
          Map.entry("__stop_fail__", CLEAN_UP),
          Map.entry("__action_migration_auto__", CLEAN_UP),
          Map.entry(
              "hard-error", "install or fix the agent on this node, then clean up its failures"),
          Map.entry("fatal-error", "fix the configuration, then clean up its failures"),
          Map.entry(
              "masked-probe-failure",
              "install the agent's dependencies on this node, then refresh the resource"),
          Map.entry(
              NO_PROMOTION_SCORE,
              "the agent sets one when the instance is ready for promotion; check its log"),
          Map.entry("__stateful_without_ticket__", "grant the ticket"),
          Map.entry("__no_ticket__", "grant the ticket"),
          Map.entry("__loss_of_ticket__", "grant the ticket"),
          Map.entry("__ticket_standby__", "activate the ticket"),
          Map.entry(NO_CAPACITY, "increase the node's capacity, or move other resources away"),
          Map.entry("instance limit per node", "increase clone-node-max"),
          Map.entry("clone:limit_reached", "increase clone-max"),
          Map.entry("exclusive discovery", "add such a constraint for this node"),
          Map.entry("structure", "use another node"),
          Map.entry("shutdown-lock", "start the locked node again, or clear the lock"),
          Map.entry("target-role", "set target-role to Started"),
          Map.entry("migrate-on-red", RESET_HEALTH),
          Map.entry("progressive", RESET_HEALTH),
          Map.entry("custom", RESET_HEALTH),
          Map.entry("only-green", RESET_HEALTH));

  private ScoreSources() {}

  /** Returns whether a source is built into the scheduler, not a constraint or a custom policy. */
  static boolean isInternal(String source) {
    return SOURCE_DESCRIPTIONS.containsKey(source);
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
    if (isConsequence(source)) {
      return "its clone cannot run on this node";
    }
    int text = ruleTextIndex(source);
    return text > 0 ? source.substring(text) : isRule(source) ? "policy" : "constraint";
  }

  /** Returns how to lift a ban imposed by a source. */
  static String remedy(String source) {
    String known = REMEDY.get(source);
    if (known != null) {
      return known;
    }
    if (source.startsWith("drbd-fence-by-handler-")) {
      return "DRBD removes the constraint once the data is in sync; do not remove it manually";
    }
    if (source.startsWith("cli-ban-") || source.startsWith("cli-prefer-")) {
      return "a move or ban command created the constraint; remove it with"
          + " 'rulemaker resource clear'";
    }
    return isRule(source) ? "change that policy" : "remove or change that constraint";
  }
}
