package io.rulemaker.engine.explain;

import java.util.Map;
import java.util.regex.Pattern;

/** Translates the names of score sources into descriptions and remedies for operators. */
final class ScoreSources {
  /** The score source for an instance whose agent has not set a promotion score. */
  static final String NO_PROMOTION_SCORE = "no promotion score";

  /** The source of a ban for lack of capacity. */
  static final String NO_CAPACITY = "__limit_utilization__";

  /**
   * Matches sources that are merely a consequence of a node's state or of a ban on the whole clone.
   */
  private static final Pattern CONSEQUENCE =
      Pattern.compile("node not available|removed instance|not allowed for .*");

  /**
   * Descriptions of internal sources, i.e. those that are neither constraints nor user policies.
   */
  private static final Map<String, String> SOURCE_DESCRIPTIONS =
      Map.ofEntries(
          Map.entry(NO_PROMOTION_SCORE, "its agent has set no promotion score there"),
          Map.entry(NO_CAPACITY, "has no room there (utilization)"),
          Map.entry("promotion score", "set by its agent"),
          Map.entry("instance limit per node", "no more instances may run there (clone-node-max)"),
          Map.entry("clone:limit_reached", "no more instances are wanted (clone-max)"),
          Map.entry("exclusive discovery", "runs only where resource-discovery=exclusive names it"),
          Map.entry("structure", "cannot run there for what it is part of"),
          Map.entry("node not available", "nothing may run there now"),
          Map.entry("removed instance", "is more than clone-max asks for"),
          Map.entry("__stop_fail__", "could not be stopped there"),
          Map.entry("__action_migration_auto__", "failed there with on-fail=migrate"),
          Map.entry("hard-error", "cannot work there: the agent reported a hard error"),
          Map.entry("fatal-error", "cannot work anywhere: the agent reported a fatal error"),
          Map.entry("masked-probe-failure", "cannot work there: its probe failed"),
          Map.entry("__removed_do_not_run__", "was removed from the configuration"),
          Map.entry("not_managed_default", "is not managed and stays where it is"),
          Map.entry("target-role", "is to be stopped (target-role)"));

  /** Remedies for sources that ban a resource, by source name. */
  private static final Map<String, String> REMEDY =
      Map.ofEntries(
          Map.entry("__fail_limit__", "mend the cause, then clean up its failures there"),
          Map.entry("__stop_fail__", "mend the cause, then clean up its failures there"),
          Map.entry(
              "__action_migration_auto__", "mend the cause, then clean up its failures there"),
          Map.entry("hard-error", "install or mend the agent there, then clean up its failures"),
          Map.entry("fatal-error", "mend the configuration, then clean up its failures"),
          Map.entry("masked-probe-failure", "install what its agent needs there, then refresh it"),
          Map.entry(
              NO_PROMOTION_SCORE,
              "the agent sets one when the instance is fit to be promoted; its log says why not"),
          Map.entry("__stateful_without_ticket__", "grant the ticket"),
          Map.entry("__no_ticket__", "grant the ticket"),
          Map.entry("__loss_of_ticket__", "grant the ticket"),
          Map.entry("__ticket_standby__", "activate the ticket"),
          Map.entry(NO_CAPACITY, "give the node more, or move something away"),
          Map.entry("instance limit per node", "raise clone-node-max"),
          Map.entry("clone:limit_reached", "raise clone-max"),
          Map.entry("exclusive discovery", "add a constraint of that kind for the node"),
          Map.entry("structure", "let it run elsewhere"),
          Map.entry("shutdown-lock", "start that node again, or clear the lock"),
          Map.entry("target-role", "set target-role to Started"),
          Map.entry("migrate-on-red", "mend the node, then reset its health attribute"),
          Map.entry("progressive", "mend the node, then reset its health attribute"),
          Map.entry("custom", "mend the node, then reset its health attribute"),
          Map.entry("only-green", "mend the node, then reset its health attribute"));

  /** Remedies for tool-generated constraints, by id prefix. */
  private static final Map<String, String> REMEDY_BY_PREFIX =
      Map.of(
          "drbd-fence-by-handler-",
          "DRBD removes it when its data are in sync again; do not remove it by hand",
          "cli-ban-",
          "a command made it; clear the resource of it",
          "cli-prefer-",
          "a command made it; clear the resource of it");

  private ScoreSources() {}

  /** Returns whether a source is internal, i.e. neither a constraint nor a user policy. */
  static boolean isInternal(String source) {
    return SOURCE_DESCRIPTIONS.containsKey(source);
  }

  /** Returns whether a ban is merely a consequence of a condition that is reported separately. */
  static boolean isConsequence(String source) {
    return CONSEQUENCE.matcher(source).matches();
  }

  /** Returns a source without the reason text that a user-defined rule appends. */
  static String name(String source) {
    int text = ruleTextIndex(source);
    return text > 0 ? source.substring(0, text - 2) : source;
  }

  /** Returns whether a source is a user-defined rule. */
  static boolean isRule(String source) {
    return source.startsWith("rule \"");
  }

  /** Returns the index of the text in {@code rule "name" (file): text}, or 0 if there is none. */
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
      return "its clone may not run there";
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
    for (Map.Entry<String, String> entry : REMEDY_BY_PREFIX.entrySet()) {
      if (source.startsWith(entry.getKey())) {
        return entry.getValue();
      }
    }
    return isRule(source) ? "change that policy" : "remove or change that constraint";
  }
}
