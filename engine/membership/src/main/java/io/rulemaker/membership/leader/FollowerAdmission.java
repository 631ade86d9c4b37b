package io.rulemaker.membership.leader;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Effects;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Event.MembershipChanged;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberMessage.FetchRequest;
import io.rulemaker.membership.MemberMessage.FetchResponse;
import io.rulemaker.membership.MemberMessage.RegisterExecutor;
import io.rulemaker.membership.MemberMessage.Report;
import io.rulemaker.membership.MemberMessage.ReportAck;
import io.rulemaker.membership.MemberMessage.StatusScope;
import io.rulemaker.membership.MemberMessage.VoteResponse;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.fencing.FencingCoordinator;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.leader.registry.WatchdogPromises;
import io.rulemaker.membership.leader.replication.MemberChanges;
import io.rulemaker.membership.leader.replication.Replication;
import io.rulemaker.membership.lease.CommittedCib;
import io.rulemaker.membership.lease.Followers;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.membership.status.StatusPublisher;
import io.rulemaker.membership.status.StatusReplica;
import io.rulemaker.membership.status.UndeliveredActions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Admits a member or an executor as a follower of an established leader. */
public final class FollowerAdmission {
  private static final String BATCH_TIMER = "admission batch";

  /** The time between two batches of new executors, in ms per connected executor. */
  private static final long BATCH_MS_PER_EXECUTOR = 50;

  private static final long MAX_BATCH_MS = 10_000;

  private final LocalNode self;
  private final Outbox out;
  private final MemberView view;
  private final Disk disk;
  private final Quorum quorum;
  private final StatusReplica replica;
  private final Term term;
  private final CommittedCib committed;
  private final Replication replication;
  private final MemberChanges memberChanges;
  private final FencingCoordinator fencings;
  private final NodeRegistry registry;
  private final WatchdogPromises promises;
  private final ControlLoop loop;
  private final Partition partition;
  private final ReportHandler reports;
  private final StatusPublisher publisher;
  private final Acknowledgements acknowledgements;

  /** Whether a node is assumed to be down only because of {@code startup-fencing=false}. */
  private final boolean assumesNodesDown;

  /** The number of the unanswered request for each member's status. */
  private final Map<String, Long> statusRequests = new HashMap<>();

  /** For each member, a number above those of all requests before its last admission. */
  private final Map<String, Long> admissions = new HashMap<>();

  /** The latest registration of each new executor that waits for the next batch. */
  private final Map<String, RegisterExecutor> collected = new LinkedHashMap<>();

  private boolean collecting;

  FollowerAdmission(
      LeaderContext leader,
      Replication replication,
      MemberChanges memberChanges,
      ControlLoop loop,
      Partition partition,
      ReportHandler reports,
      Acknowledgements acknowledgements) {
    this.self = leader.member().self();
    this.out = leader.member().out();
    this.view = leader.member().view();
    this.disk = leader.member().disk();
    this.quorum = leader.member().quorum();
    this.replica = leader.member().replica();
    this.term = leader.term();
    this.committed = leader.committed();
    this.replication = replication;
    this.memberChanges = memberChanges;
    this.fencings = leader.fencings();
    this.registry = leader.registry();
    this.promises = leader.promises();
    this.loop = loop;
    this.partition = partition;
    this.reports = reports;
    this.publisher = leader.publisher();
    this.acknowledgements = acknowledgements;
    this.assumesNodesDown = !leader.start().assumedDown().isEmpty();
    term.followers().others().forEach(node -> admissions.put(node, out.nextRequestId()));
  }

  /** Requests the state of a member whose vote arrives after the election has ended. */
  public void handleVote(String node, VoteResponse vote) {
    if (isAdmissible(node, vote)) {
      fetch(node, vote);
    } else if (vote.statusTerm() == term.number() && vote.statusNumber() < replica.number()) {
      sendStatus(node); // A follower had lost contact with this leader.
    }
  }

  /** Requests a voter's state, but its status only if that is not in flight already. */
  private void fetch(String node, VoteResponse vote) {
    long number = out.nextRequestId();
    boolean inFlight = statusRequests.putIfAbsent(node, number) != null;
    StatusScope scope = inFlight ? StatusScope.NONE : JoinEvaluation.requiredStatus(vote);
    out.send(node, new FetchRequest(term.number(), number, /* configuration= */ false, scope));
  }

  /**
   * Returns whether a voter may become a follower. One whose removal is almost complete would be
   * lost and fenced. A quarantined one votes again after each heartbeat, and is admitted later.
   */
  private boolean isAdmissible(String node, VoteResponse vote) {
    return vote.term() == term.number()
        && term.isActive()
        && !memberChanges.isRemovalFinal(node)
        && !vote.instance().equals(term.followers().instance(node))
        && (term.followers().has(node) || !fencings.isQuarantined(node));
  }

  /**
   * Admits a member, unless its state was requested before an earlier admission. The request
   * follows all actions on the bus, so the state includes every action that will ever run there.
   */
  public void admit(String node, FetchResponse state) {
    VoteResponse vote = state.vote();
    if (state.number() < admissions.getOrDefault(node, 0L) || !isAdmissible(node, vote)) {
      return;
    }
    statusRequests.computeIfPresent(
        node, (name, number) -> number > state.number() ? number : null);
    JoinEvaluation joining =
        new JoinEvaluation(
            disk, quorum, replica, term, committed.version(), assumesNodesDown, node, state);
    if (joining.lacksStatus()) {
      if (!statusRequests.containsKey(node)) {
        fetch(node, vote);
      }
      return;
    }
    if (joining.needsNewTerm(fencings.targets())
        || replication.holdsExpiredGrants(vote.instance())) {
      partition.requestNewTerm();
      return;
    }
    if (term.followers().has(node)) {
      fencings.abandon(node, term.followers().names()).forEach(loop::submit);
    }
    term.followers().add(node, vote, Followers.LONG_AGO_MS);
    admissions.put(node, out.nextRequestId());
    statusRequests.remove(node);
    term.snapshots().forget(node);
    registry.admit(node, state);
    quorum.counter().setAllMembersSeen(node, vote.allMembersSeen());
    partition.count();
    // If quorum depends on the new follower, defer work until its first heartbeat response.
    term.checkLease();
    reports.recordProcessedReports(node, state);
    out.send(node, term.heartbeats().create(term.hasConfirmedQuorum()));
    schedule(node, vote.instance(), () -> completeAdmission(node, joining, vote));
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
    if (!view.executors().contains(node)) {
      return;
    }
    if (!instance.equals(term.followers().instance(node))) {
      term.followers().addExecutor(node, instance);
      view.recordInstance(node, instance);
      long lastReport = request.acknowledged() + request.reports().size();
      registry.guard().admit(node, instance, lastReport, request.holds());
      schedule(node, instance, () -> completeAdmission(node, request));
    } else if (term.followers().isIntroduced(node)) {
      acknowledgements.send(node);
    }
  }

  /** Completes an admission once the controller can take a step. */
  private void schedule(String node, String instance, Runnable completion) {
    fencings.recordInstanceUp(node, instance);
    registry.forget(node);
    term.guard().beginAdmission();
    term.whenLeaseValid(
        () -> {
          // The node may have been lost while this leader's lease was in doubt.
          if (instance.equals(term.followers().instance(node))) {
            completion.run();
            replication.requestHousekeeping();
          }
        });
  }

  private void completeAdmission(String node, JoinEvaluation joining, VoteResponse vote) {
    List<Event> events =
        eventsOf(node, joining.history(), vote.leaving(), joining.state().reports());
    introduce(
        node,
        events,
        () -> {
          promises.collectFromNewFollowers();
          sendStatus(node);
        });
    replication.progress().sendCibIfStale(node, vote.version());
  }

  /**
   * Completes the admission of an executor, which has no copy of the status. The leader's copy is
   * used if it includes all reports that the executor has discarded.
   */
  private void completeAdmission(String node, RegisterExecutor request) {
    ReportAck discarded = new ReportAck(node, request.instance(), request.acknowledged());
    List<Report> open =
        request.reports().stream()
            .filter(each -> each.instance().equals(request.instance()))
            .toList();
    Element history =
        replica
            .unlessDown(node)
            .filter(copy -> publisher.hasProcessed(discarded))
            .map(
                copy -> UndeliveredActions.without(copy, UndeliveredActions.known(List.of(), open)))
            .orElse(null);
    publisher.acknowledge(discarded);
    // The executor sends the rest of a long backlog again, because it is not acknowledged.
    List<Report> batch = open.stream().limit(ExecutorQuota.MAX_ENTRIES).toList();
    List<Event> events = eventsOf(node, history, request.leaving(), batch);
    // The status may lack these actions, so probe their resources after they have finished.
    request.busyResources().forEach(id -> events.add(new Event.HistoryCleared(id, node, false)));
    registry.barrier().forget(node);

    introduce(node, events, () -> acknowledgements.send(node));
  }

  /** Returns the events of a joining node. It is probed if its history is null. */
  private List<Event> eventsOf(String node, Element history, boolean leaving, List<Report> open) {
    List<Element> histories = history == null ? List.of() : List.of(history);
    List<Event> events = new ArrayList<>();
    events.add(
        new MembershipChanged(
            self.name(), List.of(node), List.of(), List.of(), term.quorate(), histories));
    if (leaving) {
      events.add(new Event.ShutdownRequested(node));
    }
    events.addAll(reports.unprocessedEvents(node, open));
    return events;
  }

  /**
   * Reports a new follower to the controller, and responds to it before it receives actions. A
   * status sent earlier could describe the node's previous service instance, and a member would use
   * that stale data if it became leader.
   */
  private void introduce(String node, List<Event> events, Runnable respond) {
    Effects effects = loop.step(events);
    loop.publish();
    term.followers().markIntroduced(node);
    respond.run();
    loop.execute(effects);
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

  void sendStatus(String node) {
    if (term.followers().isIntroduced(node)) {
      term.snapshots().sendStatus(node, replica.fullStatus());
    }
  }
}
