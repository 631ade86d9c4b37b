package io.rulemaker.scheduler;

import io.rulemaker.cib.Element;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.TimeDependence;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.policy.TimeConditions;
import io.rulemaker.scheduler.status.AttributeAges;
import io.rulemaker.scheduler.status.ConditionAges;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.List;
import java.util.Set;

/**
 * Determines when the passing of time alone requires a new decision from the custom policies.
 *
 * <p>Drools reports when a window or a temporal operator expires. An ordinary comparison such as
 * {@code seconds >= 120} has no timer, so the rules are evaluated for a series of future times. If
 * their conclusions change, a trial decision shows whether the cluster would act. A score that
 * changes every second therefore causes no decision until it matters.
 */
public final class WakeUp {
  /** How far ahead conditions are evaluated. The controller must decide again within this time. */
  public static final long HORIZON_SECONDS = 900;

  /** The longest gap between evaluated times. A condition that holds only briefly can be missed. */
  private static final long MAX_STEP_SECONDS = 30;

  /** The minimum budget of trial decisions for one search, regardless of cluster size. */
  private static final int MIN_TRIALS = 12;

  /**
   * The work budget of one search: the number of trial decisions times the number of resources. The
   * budget is limited because a search blocks the controller.
   */
  private static final int MAX_TRIAL_RESOURCES = 10_000;

  private final Cluster cluster;
  private final TimeDependence dependence;
  private final TimeConditions conditions;
  private final SchedulerSession trials;

  /** The latest conclusions that are known to require no action. */
  private List<Set<Object>> harmless;

  private int trialsLeft;

  /** The input of trial decisions; null before the first. */
  private Element trialCib;

  private WakeUp(Cluster cluster, TimeDependence dependence) {
    this.cluster = cluster;
    this.dependence = dependence;
    this.trialsLeft =
        Math.max(MIN_TRIALS, MAX_TRIAL_RESOURCES / (cluster.resourcesById.size() + 1));
    this.conditions = new TimeConditions(cluster);
    this.trials = new SchedulerSession(new Scheduler(cluster.policies));
  }

  /**
   * Returns when the next decision is required, in epoch seconds, or 0 if none is required within
   * {@link #HORIZON_SECONDS}. Must be called before the CIB changes and before the scheduler
   * session is used again.
   *
   * <p>If the decision has actions, only Drools timers are checked, so that the search never delays
   * a failover. The controller makes another decision anyway once the actions are complete.
   */
  public static long after(Decision decision, TimeDependence dependence) {
    if (!dependence.exists()) {
      return 0;
    }
    Cluster cluster = decision.cluster();
    WakeUp search = new WakeUp(cluster, dependence);
    long timer = search.conditions.nextTimer();
    long horizon = cluster.now + HORIZON_SECONDS;
    if (dependence.resolutionSeconds() > 0 && !hasActions(decision)) {
      long found = search.firstActionUntil(Math.min(horizon, timer - 1));
      if (found > 0) {
        return found;
      }
    }
    return timer <= horizon ? timer : 0;
  }

  private static boolean hasActions(Decision decision) {
    return !decision.graph().actions().stream().allMatch(GraphAction::isPseudo);
  }

  private long firstActionUntil(long end) {
    long resolution = dependence.resolutionSeconds();
    long idle = cluster.now;
    while (idle < end) {
      long step = Math.max(2, Math.min(MAX_STEP_SECONDS, (idle - cluster.now) / 2));
      long time =
          resolution == 1 ? Math.min(end, idle + step) : (idle / resolution + 1) * resolution;
      if (time <= end && trialsLeft <= 0) {
        return idle; // Out of trials: decide again at this time and resume the search there.
      }
      if (time <= end && actsAt(time)) {
        return resolution == 1 ? bisect(idle, time) : time;
      }
      idle = time;
    }
    return 0;
  }

  private long bisect(long idle, long acting) {
    if (acting - idle == 1) {
      return acting;
    }
    long middle = (idle + acting) / 2;
    return actsAt(middle) ? bisect(idle, middle) : bisect(middle, acting);
  }

  private boolean actsAt(long time) {
    try {
      if (dependence.inOverrides()) {
        return decidesToActAt(time);
      }
      if (harmless == null) {
        harmless = conditions.conclusionsAt(cluster.now);
      }
      List<Set<Object>> conclusions = conditions.conclusionsAt(time);
      if (!conclusions.equals(harmless) && decidesToActAt(time)) {
        return true;
      }
      harmless = conclusions;
      return false;
    } catch (PolicyFailure e) {
      return true; // The decision at that time will report the failure.
    }
  }

  private boolean decidesToActAt(long time) {
    trialsLeft--;
    if (trialCib == null) {
      trialCib = ConditionAges.of(cluster).recordedIn(AttributeAges.updatedCib(cluster));
    }
    Decision trial = trials.decide(new ClusterSnapshot(trialCib, time));
    // The age of a condition counts from the decision that records it.
    return hasActions(trial) || ConditionAges.of(trial.cluster()).hasChanged();
  }
}
