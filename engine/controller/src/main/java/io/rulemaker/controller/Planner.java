package io.rulemaker.controller;

import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.SchedulerSession;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.PlacementRecorder;
import io.rulemaker.scheduler.place.ScoreListener;
import io.rulemaker.scheduler.status.ForcedStops;
import io.rulemaker.scheduler.status.MigrationBans;
import io.rulemaker.scheduler.transition.TransitionGraph;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Turns the scheduler's decision into the actions that run. The scheduler produces Pacemaker's
 * graph, which can contain actions that never run and lack orderings. The leader and everything
 * that predicts its actions decide through this class, so they cannot disagree.
 *
 * <p>Not thread-safe.
 */
public final class Planner implements Controller.Decider {
  private final SchedulerSession session;

  /** A decision, with the recorder that has received the reasons for its placement. */
  public record Recorded<R extends PlacementRecorder>(Decision decision, R recorder) {}

  public Planner(SchedulerSession session) {
    this.session = session;
  }

  public Planner(PolicySet policies) {
    this(new SchedulerSession(new Scheduler(policies)));
  }

  @Override
  public Decision decide(ClusterSnapshot snapshot) {
    return decide(snapshot, () -> PlacementRecorder.NONE).decision();
  }

  /** Decides, and records the reasons. Each run of the scheduler gets a new recorder. */
  public <R extends PlacementRecorder> Recorded<R> decide(
      ClusterSnapshot snapshot, Supplier<R> recorders) {
    R recorder = recorders.get();
    return decide(session.observe(snapshot, recorder), recorder, recorders);
  }

  /** Decides for a cluster that was observed in this planner's session, and cannot be reused. */
  public Decision decide(Cluster observed) {
    return decide(observed, PlacementRecorder.NONE, () -> PlacementRecorder.NONE).decision();
  }

  /** Runs the scheduler again for as long as its graph lacks stops, or has needless ones. */
  private <R extends PlacementRecorder> Recorded<R> decide(
      Cluster observed, R recorder, Supplier<R> recorders) {
    Set<String> restarted = new HashSet<>();
    Set<String> stopped = new HashSet<>();
    Set<WastedCapacity.Assignment> banned = new LinkedHashSet<>();
    Cluster cluster = observed;
    R current = recorder;
    while (true) {
      Decision scheduled = session.decide(cluster, ScoreListener.NONE);
      Deadlock deadlock = Deadlock.of(correct(scheduled));
      boolean restartsMore = restarted.addAll(MigrationConflicts.in(cluster, deadlock));
      boolean stopsMore = stopped.addAll(ExposedDependents.in(cluster));
      boolean bansMore = banned.addAll(WastedCapacity.in(cluster));
      if (!restartsMore && !stopsMore && !bansMore) {
        var decision =
            new Decision(cluster, deadlock.graph(), PlannedSummary.of(scheduled, deadlock));
        return new Recorded<>(decision, current);
      }
      current = recorders.get();
      cluster = session.observe(new ClusterSnapshot(cluster.cib, cluster.now), current);
      MigrationBans.apply(cluster, restarted);
      ForcedStops.apply(cluster, stopped);
      WastedCapacity.ban(cluster, banned);
    }
  }

  private static TransitionGraph correct(Decision scheduled) {
    GraphEditor graph = new GraphEditor(scheduled.graph(), scheduled.cluster().actions.size());
    BlockedStarts.removeFrom(graph);
    Deadlock deadlock = Deadlock.of(graph.graph());
    deadlock.releaseProbes(graph);
    new ExtraOrderings(graph, scheduled.cluster(), deadlock).add();
    new CapacityOrderings(graph, scheduled.cluster(), deadlock).add();
    new RedundantActions(graph, scheduled.cluster()).skip();
    return graph.graph();
  }
}
