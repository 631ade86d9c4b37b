package io.rulemaker.rules.fact;

/**
 * The type of a node: cluster member, remote node, guest node, or the node inside a bundle replica.
 */
public enum NodeKind {
  CLUSTER,
  REMOTE,
  GUEST,
  BUNDLE
}
