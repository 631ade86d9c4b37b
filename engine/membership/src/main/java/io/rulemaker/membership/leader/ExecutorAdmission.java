package io.rulemaker.membership.leader;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberMessage.RegisterExecutor;
import io.rulemaker.membership.MemberMessage.Report;
import io.rulemaker.membership.MemberMessage.ReportAck;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.fencing.FencingCoordinator;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.lease.LeaderWork;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.membership.status.StatusPublisher;
import io.rulemaker.membership.status.StatusReplica;
import io.rulemaker.membership.status.UndeliveredActions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Admits the executors that register with a leader. */
final class ExecutorAdmission {
  private static final String BATCH_TIMER = "admission batch";

  /** The time between two batches of new executors, in ms per connected executor. */
  private static final long BATCH_MS_PER_EXECUTOR = 50;

  private static final long MAX_BATCH_MS = 10_000;

  private final Outbox out;
  private final MemberView view;
  private final StatusReplica replica;
  private final Term term;
  private final NodeRegistry registry;
  private final FencingCoordinator fencings;
  private final StatusPublisher publisher;
  private final ControlLoop loop;
  private final Acknowledgements acknowledgements;
  private final FollowerAdmission admission;

  /** The latest registration of each new executor that waits for the next batch. */
  private final Map<String, RegisterExecutor> collected = new LinkedHashMap<>();

  private boolean collecting;

  ExecutorAdmission(
      LeaderContext leader,
      ControlLoop loop,
      Acknowledgements acknowledgements,
      FollowerAdmission admission) {
    this.out = leader.member().out();
    this.view = leader.member().view();
    this.replica = leader.member().replica();
    this.term = leader.term();
    this.registry = leader.registry();
    this.fencings = leader.fencings();
    this.publisher = leader.publisher();
    this.loop = loop;
    this.acknowledgements = acknowledgements;
    this.admission = admission;
  }

  /**
   * Admits an executor, which repeats its registration until it gets a response. A new executor
   * causes a write and a decision, whose cost grows with the cluster, so those that arrive in quick
   * succession are admitted together. One that may be running resources never waits.
   */
  void admit(String node, RegisterExecutor request) {
    if (request.term() != term.number()) {
      return;
    }
    if (registry.mayRunResources(node) || !request.holds().isEmpty()) {
      collected.remove(node);
      admitNow(node, request);
    } else if (collecting) {
      collected.put(node, request);
    } else {
      beginBatch();
      admitNow(node, request);
    }
  }

  private void beginBatch() {
    collecting = true;
    out.timer(BATCH_TIMER, Math.min(MAX_BATCH_MS, BATCH_MS_PER_EXECUTOR * view.executors().size()));
  }

  /** Admits the collected executors when their timer expires. Ignores all other timers. */
  void handleTimer(String name) {
    if (!name.equals(BATCH_TIMER)) {
      return;
    }
    collecting = false;
    if (!collected.isEmpty()) {
      beginBatch();
      loop.submit(new Event.DecisionsPaused(true));
      collected.forEach(this::admitNow);
      collected.clear();
      loop.submit(new Event.DecisionsPaused(false));
    }
  }

  private void admitNow(String node, RegisterExecutor request) {
    String instance = request.instance();
    if (!view.executors().contains(node) || view.isFenced(node, instance)) {
      return;
    }
    if (!term.followers().has(node, instance)) {
      fencings.rebootedTargets().recordJoinRequest(node, instance);
      if (fencings
          .rebootedTargets()
          .isDeviceActing(node, instance, term.followers().has(node), true)) {
        return;
      }
      term.followers().addExecutor(node, instance);
      view.recordInstance(node, instance);
      long lastReport = request.acknowledged() + request.reports().size();
      registry.admit(node, instance, lastReport, request.holds());
      admission.begin(node, instance, new LeaderWork.AdmitExecutor(node, request));
    } else if (term.followers().isIntroduced(node)) {
      acknowledgements.send(node);
    }
  }

  /**
   * Completes the admission of an executor, which has no copy of the status. The leader's copy is
   * used if it includes all reports that the executor has discarded.
   */
  void complete(String node, RegisterExecutor request) {
    if (!term.followers().has(node, request.instance())) {
      return; // It was lost while the admission was deferred.
    }
    ReportAck discarded = new ReportAck(node, request.instance(), request.acknowledged());
    List<Report> open =
        request.reports().stream()
            .filter(each -> each.instance().equals(request.instance()))
            .toList();
    Element history =
        replica
            .unlessDown(node)
            .filter(copy -> publisher.hasProcessed(discarded))
            .map(copy -> UndeliveredActions.without(copy, List.of(), open))
            .orElse(null);
    publisher.acknowledge(discarded);
    // The executor sends the rest of a long backlog again, because it is not acknowledged.
    List<Report> batch = open.stream().limit(ExecutorQuota.MAX_ENTRIES).toList();
    List<Event> events = admission.eventsOf(node, history, request.leaving(), batch);
    // The status may lack these actions, so probe their resources after they have finished.
    request.busyResources().forEach(id -> events.add(new Event.HistoryCleared(id, node, false)));

    if (history == null && request.acknowledged() > 0) {
      // Its attributes are lost with the status, and agents restore promotion scores in a probe.
      resourcesWithoutFailure(batch)
          .forEach(id -> events.add(new Event.HistoryCleared(id, node, false)));
    }
    admission.introduce(node, events, () -> acknowledgements.send(node));
    admission.finish();
  }

  private static Set<String> resourcesWithoutFailure(List<Report> reports) {
    Map<String, Boolean> succeeded = new LinkedHashMap<>();
    for (Report report : reports) {
      if (report.event() instanceof Event.OperationFinished done) {
        succeeded.merge(
            done.request().resource(),
            done.result().exitCode() == done.key().targetRc(),
            Boolean::logicalAnd);
      }
    }
    succeeded.values().removeIf(all -> !all);
    return succeeded.keySet();
  }

  /**
   * Asks the executors that are connected but no longer follow to register again. One that did not
   * detect its loss would otherwise wait forever for actions and responses.
   */
  void inviteExecutors() {
    for (String node : term.hasConfirmedQuorum() ? view.executors() : List.<String>of()) {
      if (!term.followers().has(node) && view.instanceOf(node) != null) {
        out.send(node, new MemberMessage.Resign(term.number(), "the executor was disconnected"));
      }
    }
  }
}
