package io.rulemaker.scheduler.model;

import io.rulemaker.cib.value.Score;
import io.rulemaker.rules.Derivation;
import java.util.List;

/**
 * A preference of one resource to run with, or apart from, another (specification chapter 03 §5).
 *
 * @param id the constraint's id, or a name such as {@code #group-members}
 * @param dependent the resource that is placed relative to the other
 * @param primary the resource that is placed first
 * @param score the strength, which is infinite if the policies make the colocation mandatory; a
 *     negative score keeps the resources apart
 * @param attribute the node attribute to compare, normally {@code #uname}
 * @param dependentRole the role of the dependent that it applies to; UNKNOWN for any
 * @param primaryRole the role of the primary that it applies to; UNKNOWN for any
 * @param influence whether the dependent influences the primary's placement
 * @param explicit true for configured constraints
 * @param interleaved whether each instance of the dependent is paired with one of the primary
 * @param rules the rules that decided how the colocation applies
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
    boolean interleaved,
    List<Derivation> rules) {

  /** Returns whether the score is INFINITY or -INFINITY. */
  public boolean mandatory() {
    return Math.abs(score) >= Score.INFINITY;
  }

  /**
   * Returns whether the dependent's preferences influence the placement of {@code target}, which is
   * the primary or one of its instances (PL-25). An inactive target is always influenced, because
   * placing it elsewhere interrupts nothing. A bundle connection never influences its own healthy,
   * running container (BR-13).
   */
  public boolean influences(Resource target) {
    boolean isRunningContainer =
        dependent instanceof Primitive connection
            && connection.connectsTo() != null
            && connection.launcher() == target
            && connection.enclosingBundle() != null
            && !target.hasFailed()
            && target.seen.activeOn.size() == 1;
    return !isRunningContainer && (influence || !target.seen.active());
  }
}
