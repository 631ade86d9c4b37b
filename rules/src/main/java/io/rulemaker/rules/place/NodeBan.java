package io.rulemaker.rules.place;

/**
 * Bans a resource and its descendants from a node (PL-6).
 *
 * @param resource the resource
 * @param node the node; empty for all nodes
 * @param source the originating rule or policy, shown in explanations
 */
public record NodeBan(String resource, String node, String source) {
  /** The source name of bans caused by {@code migration-threshold}. */
  public static final String FAIL_LIMIT = "__fail_limit__";
}
