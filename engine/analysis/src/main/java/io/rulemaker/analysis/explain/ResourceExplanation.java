package io.rulemaker.analysis.explain;

import io.rulemaker.controller.report.Cause;
import java.util.List;

/**
 * Explains why a resource runs, or will run, on its nodes.
 *
 * @param agent the resource agent; empty for groups, clones and bundles
 * @param now its current nodes and roles, as a phrase
 * @param then its nodes and roles after the transition, as a phrase
 * @param decision the deciding factor, as a sentence
 * @param cause the cause of its action, or else of its placement
 * @param prevented whether the deciding factor is an obstacle that keeps the resource from running
 * @param conditions notes on other conditions, for example that the resource is unmanaged or has
 *     failed
 * @param nodes the score of each eligible node, starting with the chosen node
 * @param promoted the explanation of the promoted role of a clone or bundle, in which the nodes
 *     have their promotion scores; null for other resources
 * @param parts the explanations of its children; empty for a primitive
 */
public record ResourceExplanation(
    String resource,
    String agent,
    String now,
    String then,
    String decision,
    Cause cause,
    boolean prevented,
    List<String> conditions,
    List<NodeExplanation> nodes,
    List<ActionExplanation> actions,
    ResourceExplanation promoted,
    List<ResourceExplanation> parts) {

  /**
   * How a node scored during placement.
   *
   * @param score the node's score when the resource was assigned
   * @param chosen whether the resource is assigned to the node
   * @param obstacle why the node cannot run resources, such as {@code standby}; empty if it can
   * @param promotion the scores that affect only whether an instance on the node is promoted
   */
  public record NodeExplanation(
      String node,
      int score,
      boolean chosen,
      String obstacle,
      List<Contribution> contributions,
      List<Contribution> promotion) {}

  /**
   * One contribution to a score.
   *
   * @param set true if the score was set, false if it was added
   * @param source a constraint id, a rule's file, or an internal name
   * @param text a short description; for a rule, its name
   * @param facts the facts that the rule matched or, for a location constraint, the conditions that
   *     matched; for a colocation, the rules that decided how it applies
   * @param customRule whether the source is a rule of a custom policy
   */
  public record Contribution(
      int score, boolean set, String source, String text, List<String> facts, boolean customRule) {}
}
