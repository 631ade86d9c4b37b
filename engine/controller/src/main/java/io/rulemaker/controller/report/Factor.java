package io.rulemaker.controller.report;

import io.rulemaker.cib.value.Require;
import java.util.List;
import java.util.stream.Stream;

/**
 * One input that decided an outcome; part of a {@link Cause}.
 *
 * @param resource the resource that it affects directly, which may be one that the subject follows
 * @param nodes the nodes that it excludes or favors; empty if it is not specific to a node
 * @param name the name of the rule, the ID of the constraint, or the state or setting; may be empty
 * @param file the policy file of a rule; otherwise empty
 * @param score its score, or its lead over the other node; 0 if it is not a score
 * @param values the facts that made it apply, such as {@code n1 has certified=true}
 * @param text a clause for operators
 */
public record Factor(
    Type type,
    Impact impact,
    String resource,
    List<String> nodes,
    String name,
    String file,
    int score,
    List<String> values,
    String text) {
  /** Where a factor comes from. */
  public enum Type {
    /** A custom rule, or an override of a built-in rule. */
    RULE,
    /** A built-in rule, such as the one for stickiness. */
    BUILT_IN_RULE,
    CONSTRAINT,
    /** A node is offline, in standby or otherwise unavailable. */
    NODE_STATE,
    FAILURE,
    CAPACITY,
    /** Any other state or setting, such as quorum or {@code target-role}. */
    CONDITION,
    /** The scores are equal, so a secondary criterion decides. */
    TIE
  }

  /** What a factor does to its resource. */
  public enum Impact {
    /** It keeps the resource off the nodes. */
    EXCLUDES,
    /** It prevents promotion on the nodes. */
    PREVENTS_PROMOTION,
    /** It ranks one node above another. */
    RANKS,
    /** It blocks an action that the subject waits for. */
    BLOCKS,
    /** It has any other effect, such as triggering an action. */
    OTHER
  }

  public Factor {
    nodes = Require.copyOrEmpty(nodes, "nodes");
    values = Require.copyOrEmpty(values, "values");
  }

  /** Creates a factor that is not specific to a node. */
  public static Factor of(Type type, String resource, String text) {
    return new Factor(type, Impact.OTHER, resource, List.of(), "", "", 0, List.of(), text);
  }

  public Factor withImpact(Impact other) {
    return new Factor(type, other, resource, nodes, name, file, score, values, text);
  }

  public Factor withText(String other) {
    return new Factor(type, impact, resource, nodes, name, file, score, values, other);
  }

  /** Returns a copy with additional nodes and values. */
  public Factor with(List<String> moreNodes, List<String> moreValues) {
    return new Factor(
        type,
        impact,
        resource,
        union(nodes, moreNodes),
        name,
        file,
        score,
        union(values, moreValues),
        text);
  }

  private static List<String> union(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().toList();
  }
}
