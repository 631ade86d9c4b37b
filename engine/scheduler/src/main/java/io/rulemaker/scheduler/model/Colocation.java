package io.rulemaker.scheduler.model;

/**
 * A preference of one resource to run with, or apart from, another (PL §5).
 *
 * @param id the constraint's id, or a name such as {@code #group-members}
 * @param dependent the resource that is placed relative to the other
 * @param primary the resource that is placed first
 * @param score the strength; a negative score keeps the resources apart
 * @param attribute the node attribute to compare, normally {@code #uname}
 * @param dependentRole the role of the dependent that it applies to; UNKNOWN for any
 * @param primaryRole the role of the primary that it applies to; UNKNOWN for any
 * @param influence whether the dependent influences the primary's placement
 * @param explicit true for configured constraints
 * @param sequence its creation number; among otherwise equal colocations, the newest sorts first
 */
public record Colocation(
    String id,
    Resource dependent,
    Resource primary,
    int score,
    String attribute,
    Role dependentRole,
    Role primaryRole,
    boolean influence,
    boolean explicit,
    int sequence) {

  /** Returns whether the score is INFINITY or -INFINITY. */
  public boolean mandatory() {
    return Math.abs(score) >= io.rulemaker.cib.value.Score.INFINITY;
  }
}
