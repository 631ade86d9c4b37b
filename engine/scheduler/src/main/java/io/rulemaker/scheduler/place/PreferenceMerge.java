package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Resource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * Merges the node scores of colocated resources into a table (PL-35 to PL-38), so that each
 * resource takes the preferences of its direct and transitive dependents into account.
 *
 * <p>A merge follows every loop-free path through the colocation graph, and a dense graph has
 * exponentially many paths. A merge that exceeds its step budget is therefore restarted with a
 * limit on path length, so that the nearest dependents still count.
 *
 * <p>Weights are 32-bit floats, rounded after each operation, because placement can depend on the
 * last digit.
 */
final class PreferenceMerge {
  /**
   * The temporary score of a node whose score would turn negative in a {@code positiveOnly} merge.
   * It is replaced by 1 afterwards.
   */
  private static final int UNUSABLE = -100_000_000;

  private static final float FULL = Score.INFINITY;

  private enum Direction {
    TO_DEPENDENTS,
    TO_PRIMARIES
  }

  /**
   * The maximum path length for each successive merge attempt. The last attempt always stays within
   * the budget.
   */
  private static final int[] PATH_LIMITS = {Integer.MAX_VALUE, 5, 3, 1};

  /**
   * The base step budget of a merge. {@link #BUDGET_PER_COLOCATION} steps are added for each
   * colocation.
   */
  private static final int MIN_BUDGET = 2_000;

  private static final int BUDGET_PER_COLOCATION = 4;

  private final AssignmentRun run;
  private final Resource target;
  private final Direction direction;
  private final boolean positiveOnly;
  private int maxPath;

  /** The resources on the current merge path. Reaching one of them again indicates a loop. */
  private final Set<Resource> merging = new HashSet<>();

  private int path;
  private int budget;

  private PreferenceMerge(
      AssignmentRun run, Resource target, Direction direction, boolean positiveOnly) {
    this.run = run;
    this.target = target;
    this.direction = direction;
    this.positiveOnly = positiveOnly;
  }

  private NodeTable withinBudget(Supplier<NodeTable> attempt) {
    NodeTable result = null;
    for (int limit : PATH_LIMITS) {
      maxPath = limit;
      budget = MIN_BUDGET + BUDGET_PER_COLOCATION * run.cluster.colocations.size();
      result = attempt.get();
      if (budget >= 0) {
        break;
      }
      reportBudgetExceeded();
    }
    return result;
  }

  private void reportBudgetExceeded() {
    if (run.isFirstReport("merge budget")) {
      run.cluster.warn(
          Code.LIMIT_EXCEEDED,
          null,
          "the colocations of '%s' are too complex; only its nearest dependents are considered"
              .formatted(target.id),
          "colocate the resources with one common resource instead of with each other");
    }
  }

  /** Merges the preferences of one dependent into the score table of its primary (PL-35). */
  static void addDependent(
      AssignmentRun run, Resource primary, Colocation by, boolean positiveOnly) {
    if (by.influences(by.primary())) {
      NodeTable before = primary.placement.allowed();
      PreferenceMerge merge =
          new PreferenceMerge(run, primary, Direction.TO_DEPENDENTS, positiveOnly);
      primary.placement.allow(
          merge.withinBudget(
              () -> merge.merge(by.dependent(), before, by, by.score() / FULL, false)));
      run.recordColocation(primary, by, before, true);
    }
  }

  /**
   * Returns a table with the preferences of a colocation's dependent or primary merged in, even if
   * no usable node remains. Used to compare instances (CL-16 step 9).
   */
  static NodeTable mergeForComparison(
      AssignmentRun run, Resource instance, NodeTable table, Colocation by, boolean ofDependent) {
    Resource other = ofDependent ? by.dependent() : by.primary();
    PreferenceMerge merge =
        new PreferenceMerge(run, instance, Direction.TO_DEPENDENTS, ofDependent);
    return merge.withinBudget(() -> merge.merge(other, table, by, by.score() / FULL, true));
  }

  /** Returns the resource's table merged with the tables of all resources it depends on (PL-20). */
  static NodeTable mergeAllPrimaries(AssignmentRun run, Resource resource) {
    PreferenceMerge merge = new PreferenceMerge(run, resource, Direction.TO_PRIMARIES, false);
    return merge.withinBudget(() -> merge.start(resource));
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
    boolean primaryColocations = direction == Direction.TO_DEPENDENTS;
    List<Colocation> next =
        primaryColocations
            ? ColocationLists.primaryColocations(source)
            : ColocationLists.dependentColocations(source);
    NodeTable work = table;
    for (Colocation by : next) {
      if (!primaryColocations || by.influences(by.primary())) {
        Resource other = primaryColocations ? by.dependent() : by.primary();
        work = merge(other, work, by, factor * by.score() / FULL, false);
      }
    }
    path--;
    return work;
  }

  /**
   * Adds to each node's score the best score that {@code source} has on any node with the same
   * attribute value, weighted by {@code factor}.
   */
  private void add(Resource source, NodeTable work, Colocation by, float factor) {
    ToIntFunction<Node> match = BestMatch.of(run, target, source, by);
    for (Node node : work) {
      addScoreAt(node, work, match.applyAsInt(node), by, factor);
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
   * Returns whether an anti-colocated dependent's negative score on a node may attract the primary
   * to that node. This requires that the score outweighs the primary's stickiness, that the
   * dependent influences the primary, and that the dependent has exactly one usable node (PL-38.1).
   */
  private static boolean canInvertNegativeScore(Colocation by, int best) {
    NodeTable table = by.dependent().placement.allowed();
    return by.primary().config.stickiness() < -best
        && by.influences(by.primary())
        && table.present().stream().filter(node -> table.score(node) >= 0).count() == 1;
  }

  /**
   * Multiplies a score by a factor and rounds the result. A non-zero score that would round to 0
   * yields the sign of the factor (1 or -1) instead.
   */
  private static int scaled(float factor, int best) {
    float product = factor * best;
    long rounded = (long) (product < 0 ? product - 0.5 : product + 0.5);
    return rounded == 0 && best != 0 ? (int) Math.signum(factor) : Score.clamp(rounded);
  }

  private static NodeTable withoutUnusableMarkers(NodeTable work) {
    for (Node node : work) {
      if (work.score(node) == UNUSABLE) {
        work.put(node, 1);
      }
    }
    return work;
  }
}
