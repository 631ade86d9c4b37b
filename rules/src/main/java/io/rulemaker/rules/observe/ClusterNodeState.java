package io.rulemaker.rules.observe;

/**
 * The status of a cluster node that is not shutting down, when fencing is enabled (specification
 * ST-6).
 *
 * @param known whether the status records its membership
 * @param member whether the status records it as a member
 * @param controllerUp whether the node's controller is in the process group
 * @param join its join state, such as {@code member}, {@code pending}, {@code down} or {@code
 *     banned}; null if unknown
 * @param expected whether its expected state is something other than {@code down}
 * @param terminate whether an operator requested that it be fenced
 * @param pendingTooLong whether it has been joining for longer than allowed
 */
public record ClusterNodeState(
    boolean known,
    boolean member,
    boolean controllerUp,
    String join,
    boolean expected,
    boolean terminate,
    boolean pendingTooLong) {
  /** Returns whether the node has been seen, is not banned, and has no fencing request. */
  public boolean accepted() {
    return known && !terminate && !"banned".equals(join);
  }
}
