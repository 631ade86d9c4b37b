package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Resource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Merges the node scores of colocated resources into a table (PL-35 to PL-38), so that each
 * resource takes the preferences of its direct and transitive dependents into account. The
 * recursion stops only at resources on the current path, so every path through the colocation graph
 * counts, and a densely connected graph has exponentially many. A merge that exceeds its step
 * budget is restarted with a limit on path length, so that close dependents still count.
 *
 * <p>Factors are 32-bit floats, rounded after each operation, because placement can depend on the
 * last digit.
 */
final class PreferenceMerge {
  /** Internal marker for an unusable node, used while a merge keeps scores positive. */
  private static final int UNUSABLE = -100_000_000;

  private static final float FULL = Score.INFINITY;

  /** The direction in which a merge follows colocations. */
  enum Direction {
    /** From a primary to its dependents. */
    WITH_THIS,
    /** From a dependent to its primaries. */
    THIS_WITH
  }

  /**
   * The maximum path length for each successive attempt. The last limit cannot exceed any budget.
   */
  private static final int[] PATH_LIMITS = {Integer.MAX_VALUE, 5, 3, 1};

  /**
   * The base step budget of a merge. A fixed number of steps is added for each colocation in the
   * cluster.
   */
  private static final int MIN_BUDGET = 2_000;

  private static final int BUDGET_PER_COLOCATION = 4;

  private final AssignmentRun run;
  private final Resource target;
  private final Direction direction;
  private final boolean positiveOnly;
  private final int maxPath;

  /** The resources on the current merge path. Re-entering one of them indicates a loop. */
  private final Set<Resource> merging = new HashSet<>();

  private int path;
  private int budget;

  private PreferenceMerge(
      AssignmentRun run, Resource target, Direction direction, boolean positiveOnly, int maxPath) {
    this.run = run;
    this.target = target;
    this.direction = direction;
    this.positiveOnly = positiveOnly;
    this.maxPath = maxPath;
    this.budget = MIN_BUDGET + BUDGET_PER_COLOCATION * run.cluster.colocations.size();
  }

  private static NodeTable mergeWithinBudget(
      AssignmentRun run,
      Resource target,
      Direction direction,
      boolean positiveOnly,
      Function<PreferenceMerge, NodeTable> preferences) {
    NodeTable result = null;
    for (int limit : PATH_LIMITS) {
      PreferenceMerge merge = new PreferenceMerge(run, target, direction, positiveOnly, limit);
      result = preferences.apply(merge);
      if (merge.budget >= 0) {
        break;
      }
      reportBudgetExceeded(run, target);
    }
    return result;
  }

  private static void reportBudgetExceeded(AssignmentRun run, Resource target) {
    if (run.isFirstReport("entangled")) {
      run.cluster.warn(
          null,
          "the colocations of ["
              + target.id
              + "] are too complex; only the preferences of its nearest dependents are"
              + " considered",
          "colocate the resources with one common resource instead of with each other");
    }
  }

  /** Merges the preferences of one dependent into the table of its primary (PL-35). */
  static void addDependent(
      AssignmentRun run, Resource primary, Colocation by, boolean positiveOnly) {
    if (ColocationInfluence.has(by)) {
      NodeTable before = primary.placement.allowed();
      primary.placement.allow(
          mergeWithinBudget(
              run,
              primary,
              Direction.WITH_THIS,
              positiveOnly,
              merge -> merge.merge(by.dependent(), before, by, by.score() / FULL, false)));
      TableChanges.colocated(run, primary, by, before, true);
    }
  }

  /**
   * Returns a table with another resource's preferences merged in, even if no usable node remains.
   * Used to compare instances (CL-16 step 9).
   */
  static NodeTable mergeForComparison(
      AssignmentRun run,
      Resource instance,
      NodeTable table,
      Colocation by,
      Resource other,
      boolean positiveOnly) {
    return mergeWithinBudget(
        run,
        instance,
        Direction.WITH_THIS,
        positiveOnly,
        merge -> merge.merge(other, table, by, by.score() / FULL, true));
  }

  /** Returns the resource's table merged with the tables of all resources it depends on (PL-20). */
  static NodeTable mergeAllPrimaries(AssignmentRun run, Resource resource) {
    return mergeWithinBudget(
        run, resource, Direction.THIS_WITH, false, merge -> merge.start(resource));
  }

  private NodeTable start(Resource source) {
    merging.add(source);
    try {
      if (source instanceof Group group) {
        return start(group.members.get(group.members.size() - 1));
      }
      NodeTable work = source.placement.allowed().copy();
      return work.hasUsableNode() ? mergeTransitively(source, work, 1) : work;
    } finally {
      merging.remove(source);
    }
  }

  /**
   * Performs one merge step (PL-36).
   *
   * @param source the resource whose preferences are merged
   * @param into the table so far, which is not modified
   * @param by the colocation that leads to the source
   * @param factor the weight of the source's preferences
   * @param keep whether to keep the result even if no usable node remains
   */
  private NodeTable merge(
      Resource source, NodeTable into, Colocation by, float factor, boolean keep) {
    if (budget < 0 || !merging.add(source)) {
      return into;
    }
    budget--;
    try {
      if (source instanceof Group group) {
        return merge(group.members.get(0), into, by, factor, keep);
      }
      NodeTable work = into.copy();
      add(source, work, by, factor);
      if (work.hasUsableNode()) {
        work = mergeTransitively(source, work, factor);
      } else if (!keep) {
        return into;
      }
      return positiveOnly ? withoutUnusableMarkers(work) : work;
    } finally {
      merging.remove(source);
    }
  }

  private NodeTable mergeTransitively(Resource source, NodeTable table, float factor) {
    if (path + 1 >= maxPath) {
      return table;
    }
    path++;
    boolean primaryColocations = direction == Direction.WITH_THIS;
    List<Colocation> next =
        primaryColocations
            ? ColocationLists.primaryColocations(source)
            : ColocationLists.dependentColocations(source);
    NodeTable work = table;
    for (int i = 0; i < next.size(); i++) {
      Colocation by = next.get(i);
      if (!primaryColocations || ColocationInfluence.has(by)) {
        Resource other = primaryColocations ? by.dependent() : by.primary();
        work = merge(other, work, by, factor * by.score() / FULL, false);
      }
    }
    path--;
    return work;
  }

  /** Adds to each node the source's best score among the nodes with the same attribute value. */
  private void add(Resource source, NodeTable work, Colocation by, float factor) {
    BestMatch match = BestMatch.of(run, target, source, by);
    for (Node node : work.nodes()) {
      if (work.contains(node)) {
        addScoreAt(node, work, match.at(node), by, factor);
      }
    }
  }

  private void addScoreAt(Node node, NodeTable work, int best, Colocation by, float factor) {
    if (factor < 0 && best < 0 && !canInvertNegativeScore(by, best)) {
      return;
    }
    int score = work.score(node);
    if (score == UNUSABLE) {
      return;
    }
    int sum = Score.add(score, scaled(factor, best));
    if (positiveOnly && sum < 0) {
      if (score == 0) {
        return;
      }
      if (score > 0) {
        work.put(node, UNUSABLE);
        return;
      }
    }
    work.put(node, sum);
  }

  /**
   * Returns whether a negative score of an anti-colocated dependent may attract the primary to that
   * node. This requires that it outweighs the primary's stickiness and that the dependent has only
   * one usable node left (PL-38.1).
   */
  private static boolean canInvertNegativeScore(Colocation by, int best) {
    return by.primary().config.stickiness() < -best
        && ColocationInfluence.has(by)
        && usableScores(by.dependent().placement.allowed()) == 1;
  }

  private static int usableScores(NodeTable table) {
    int count = 0;
    for (Node node : table.nodes()) {
      if (table.contains(node) && table.score(node) >= 0) {
        count++;
      }
    }
    return count;
  }

  /**
   * Multiplies a score by a factor and rounds the result. If a non-zero score rounds to 0, returns
   * 1 or -1 according to the sign of the factor, not of the product.
   */
  private static int scaled(float factor, int best) {
    float product = factor * best;
    long rounded = (long) (product < 0 ? product - 0.5 : product + 0.5);
    if (rounded == 0 && best != 0) {
      if (factor > 0) {
        return 1;
      }
      if (factor < 0) {
        return -1;
      }
    }
    return Score.clamp(rounded);
  }

  private static NodeTable withoutUnusableMarkers(NodeTable work) {
    for (Node node : work.nodes()) {
      if (work.contains(node) && work.score(node) == UNUSABLE) {
        work.put(node, 1);
      }
    }
    return work;
  }
}
