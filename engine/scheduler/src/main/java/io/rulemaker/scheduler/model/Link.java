package io.rulemaker.scheduler.model;

/**
 * One end of a link between two actions (OG-1). Each link is stored twice, with separate kinds: in
 * the outputs of {@code first} and in the inputs of {@code then}. Disabling a link sets the kinds
 * of the input copy to {@link Kind#NONE}.
 */
public final class Link {
  /** The action at the other end. */
  public final Action other;

  private int kinds;
  private boolean inGraph;
  private int appliedAt = -1;

  public Link(Action other, int kinds) {
    this.other = other;
    this.kinds = kinds;
  }

  public int kinds() {
    return kinds;
  }

  /** Returns whether this link has any of the given kinds. */
  public boolean has(int mask) {
    return (kinds & mask) != 0;
  }

  /** Clears all kinds, so that {@code then} no longer waits for {@code first}. */
  public void disable() {
    kinds = Kind.NONE;
  }

  /** Removes the kinds in {@code mask} and adds those in {@code replacement}. */
  public void replace(int mask, int replacement) {
    kinds = (kinds & ~mask) | replacement;
  }

  /** Returns whether {@code then} waits for {@code first} in the graph. */
  public boolean inGraph() {
    return inGraph;
  }

  /** Marks this link as an edge of the graph; called when the plan is finalized. */
  public void select() {
    inGraph = true;
  }

  /**
   * Returns whether either action has changed since this link's flags were last propagated. If so,
   * records {@code now} as the time of the last propagation.
   *
   * @param changedAt the logical time at which either action last changed
   * @param now the current logical time, which is the number of flag changes so far
   */
  public boolean isDue(int changedAt, int now) {
    boolean due = changedAt > appliedAt;
    appliedAt = due ? now : appliedAt;
    return due;
  }

  /** Forces this link to be applied again. */
  public void reset() {
    appliedAt = -1;
  }
}
