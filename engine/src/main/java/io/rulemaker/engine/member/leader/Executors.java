package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.control.Effect.PerformOperation;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.control.Event.OperationFinished;
import io.rulemaker.engine.control.FailCountAttributes;
import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.MemberMessage.Report;
import io.rulemaker.engine.member.MemberMessage.Taken;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.election.Takeover;
import io.rulemaker.engine.member.executor.AwaitedExecutors;
import io.rulemaker.engine.member.executor.StartBarrier;
import io.rulemaker.engine.member.fencing.FencingCoordinator;
import io.rulemaker.engine.member.lease.Term;
import io.rulemaker.engine.member.status.StatusPublisher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Manages the executors registered with a leader: non-voting nodes that are scheduled as remote
 * nodes (L-38). The leader communicates with them directly; which member holds the connection
 * resource matters only to the scheduler.
 */
public final class Executors {
  private final Core core;
  private final Term term;
  private final ControlLoop control;
  private final NodeRegistry registry;
  private final FencingCoordinator fencings;
  private final StatusPublisher publisher;
  private final RegisteredExecutors attending;
  private final Acknowledgements acknowledgements;
  private final Set<String> previouslyLost = new HashSet<>();

  /**
   * The first {@code Attend} of each registered executor, which lists its pending actions at that
   * time.
   */
  private final Map<String, MemberMessage.Attend> initialRegistrations = new HashMap<>();

  private final ExecutorShutdowns departures;
  private final AwaitedExecutors awaited;
  private final StartBarrier startBarrier;
  private final UnprobedExecutors unprobed;
  private final ExecutorActionRouter orders;
  private final DeferredActionDispatcher late;
  private final boolean startupFencing;

  /**
   * Creates an instance with no registered executors.
   *
   * @param start the state inherited from earlier leaders
   */
  Executors(
      Core core,
      Term term,
      ControlLoop control,
      NodeRegistry registry,
      FencingCoordinator fencings,
      StatusPublisher publisher,
      RegisteredExecutors attending,
      Takeover start,
      DeferredActionDispatcher late) {
    this.core = core;
    this.term = term;
    this.control = control;
    this.registry = registry;
    this.fencings = fencings;
    this.publisher = publisher;
    this.attending = attending;
    this.late = late;
    this.acknowledgements = new Acknowledgements(core, term.epoch(), control, publisher, attending);
    this.unprobed = new UnprobedExecutors(core, control::cib);
    this.orders = new ExecutorActionRouter(core, attending, control, registry.barrier(), late);
    this.departures = new ExecutorShutdowns(core, term, control, registry, unprobed::isUnknown);
    this.awaited = attending.awaited();
    this.startBarrier = new StartBarrier(core, awaited, unprobed::mayRun);
    this.startupFencing = start.startupFencing();
    previouslyLost.addAll(start.lostExecutors());
    start.acknowledgedExecutorReports().forEach(taken -> previouslyLost.add(taken.node()));
    previouslyLost.removeAll(core.executors());
  }

  /** Starts waiting for the executors that were up, with the given timeout in ms. */
  void await(long forMs) {
    awaited.names().forEach(unprobed::wasUp);
    awaited.drainLost(core.executors());
    if (awaited.any()) {
      core.out.timer(AwaitedExecutors.TIMER, forMs);
    }
  }

  /** Handles an executor's {@code Attend}, which the executor repeats until it gets a response. */
  void registerExecutor(String node, MemberMessage.Attend message) {
    if (message.epoch() != term.epoch() || !core.executors().contains(node)) {
      return;
    }
    if (fencings.wasFenced(node, message.instance())) {
      core.out.send(node, new MemberMessage.FencedInstance(term.epoch(), node, message.instance()));
      return;
    }
    fencings.recordInstanceUp(node, message.instance());
    String before = attending.add(node, message.instance());
    core.instances.put(node, message.instance());
    registry.recordExecutorRegistered(node);
    if (awaited.remove(node)) {
      unprobed.attends(node);
      startBarrier.attends(node, message.reported());
      long known = publisher.lastProcessedReport(node, message.instance());
      startBarrier.took(node, Math.max(known, message.taken()));
    }
    boolean other = before != null && !before.equals(message.instance());
    if (other) {
      control.take(new Event.RemoteLost(node, false));
    }
    // Earlier leaders may have acknowledged reports that this leader has not seen.
    boolean missed = message.taken() > publisher.lastProcessedReport(node, message.instance());
    Runnable acknowledge =
        () -> publisher.took(new Taken(node, message.instance(), message.taken()));
    if (!missed) {
      acknowledge.run();
    }
    boolean heldLost = before == null && isMarkedLost(node);
    boolean anew =
        (previouslyLost.remove(node) && !other) || missed || (heldLost && unprobed.isUnknown(node));
    if (anew) {
      control.take(new Event.RemoteJoined(node)); // triggers a probe
    } else if (heldLost) {
      control.take(
          new Event.HistoryCleared(node, null, true)); // clears only the history of its connection
    }
    if (missed) {
      // Only after the probe is recorded, or the next leader would trust the outdated history.
      term.whenSure(acknowledge);
    }
    if (!message.instance().equals(before)) {
      initialRegistrations.put(node, message);
    }
    if (before == null && !message.busy().isEmpty()) {
      List<Event> unknown =
          new ArrayList<>(); // actions from earlier leaders: probes wait for them to finish
      message.busy().forEach(each -> unknown.add(new Event.HistoryCleared(each, node, false)));
      control.take(unknown);
    }
    if (before == null) {
      departures.attends(node);
      control.complete(); // it needs a connection resource
      orders.attends(node);
      control.take(List.of());
    }
    acknowledgements.send(node, anew);
  }

  /**
   * Notifies executors that were lost and have reconnected that they are no longer registered. An
   * executor that did not detect the disconnection would otherwise wait forever for actions and
   * responses.
   */
  void notifyUnregistered() {
    term.whenSure(this::release);
    for (String node : previouslyLost) {
      if (core.executors().contains(node) && !attending.has(node)) {
        core.out.send(node, new MemberMessage.Resign(term.epoch(), "it was out of sight"));
      }
    }
  }

  /**
   * Returns whether an earlier leader marked an executor as lost although this leader has always
   * seen it.
   */
  private boolean isMarkedLost(String node) {
    return control.cib().child("status").children("node_state").stream()
        .anyMatch(state -> FailCountAttributes.isStartImpossible(state, node));
  }

  /** Returns the component that acknowledges executors' reports. */
  Acknowledgements acknowledgements() {
    return acknowledgements;
  }

  /**
   * Handles a view change. Executors lost at the same time are reported in a single batch of
   * events.
   */
  public void viewed() {
    List<Event> losses = new ArrayList<>();
    for (String node : List.copyOf(attending.names())) {
      if (!core.executors().contains(node)) {
        losses.add(forget(node));
      }
    }
    awaited
        .drainLost(core.executors())
        .forEach(node -> losses.addAll(eventsForMissingExecutor(node)));
    if (!losses.isEmpty()) {
      control.take(losses);
    }
    orders.viewed();
    term.whenSure(() -> orders.connect(core.executors()));
  }

  /**
   * Returns the events for an executor that was up but never registered, so its resources are
   * unknown.
   */
  private List<Event> eventsForMissingExecutor(String node) {
    List<Event> news = giveUp(node);
    news.add(new Event.RemoteLost(node, startupFencing));
    news.add(new Event.RemoteLeft(node));
    return news;
  }

  /**
   * Handles executors that are connected but unregistered, for example because of a full disk, and
   * whose resources are unknown. They block all starts, so they are fenced or the operator is
   * notified.
   */
  private void abandonUnprobed() {
    List<Event> losses = new ArrayList<>();
    for (String node : awaited.names()) {
      if (!unprobed.isProbeAwaited(node)) {
        continue;
      }
      if (startupFencing && control.fences()) {
        awaited.remove(node);
        losses.addAll(eventsForMissingExecutor(node));
      } else {
        control.note(
            "nothing starts before it is known what runs on executor ["
                + node
                + "], which is in touch and does not answer: see whether its disk is full, or"
                + " switch it off");
      }
    }
    if (!losses.isEmpty()) {
      control.take(losses);
    }
  }

  /** Stops waiting for an executor. */
  private List<Event> giveUp(String node) {
    unprobed.lost(node);
    previouslyLost.add(node);
    return orders.abandonActions(node);
  }

  /** Adds the derived events for awaited executors: a fenced executor is no longer awaited. */
  List<Event> completed(List<Event> news) {
    List<Event> all = new ArrayList<>();
    for (Event event : news) {
      all.add(event);
      if (event instanceof Event.FencingFinished fencing && fencing.confirmsTargetDown()) {
        String target = fencing.request().target();
        if (awaited.remove(target)) {
          all.addAll(giveUp(target));
          all.add(new Event.RemoteLost(target, false));
        }
      }
    }
    return all;
  }

  /** Removes and returns all queued and deferred actions, none of which has been sent to a node. */
  List<PerformOperation> takeBack() {
    List<PerformOperation> waiting = orders.takeBack();
    waiting.addAll(startBarrier.takeBack());
    return waiting;
  }

  /** Records that a registered executor was fenced and is no longer running anything. */
  Event fenced(String node) {
    forget(node);
    return new Event.RemoteLost(node, false);
  }

  /**
   * Returns whether a report predates a still pending action from an earlier leader for the same
   * resource. Such a report is stale; a probe determines the actual state.
   */
  boolean isOutdated(String node, Report report) {
    MemberMessage.Attend first = initialRegistrations.get(node);
    return first != null
        && report.number() <= first.reported()
        && report.event() instanceof OperationFinished done
        && first.busy().contains(done.request().resource());
  }

  private Event forget(String node) {
    initialRegistrations.remove(node);
    attending.remove(node);
    unprobed.lost(node);
    startBarrier.lost(node);
    acknowledgements.forget(node);
    previouslyLost.add(node);
    boolean left = departures.forget(node);
    if (left) {
      registry.recordExecutorDown(node);
    }
    return new Event.RemoteLost(node, !left && unprobed.isUnknown(node));
  }

  /** Returns the barrier that delays starts until the executors' resources are known. */
  StartBarrier startBarrier() {
    return startBarrier;
  }

  /** Dispatches the actions released by the start barrier, unless a new decision is due. */
  private void release() {
    if (!control.controller().waits()) {
      startBarrier.release().forEach(late::resubmitDeferred);
    }
  }

  /** Handles a timer; returns false if it is not related to executors. */
  boolean timer(String name) {
    if (name.equals(AwaitedExecutors.TIMER)) {
      if (awaited.onTimeout()) {
        core.out.timer(
            AwaitedExecutors.TIMER, StartBarrier.REGISTRATION_TIMEOUT_LEASES * core.leaseMs());
      } else {
        abandonUnprobed();
      }
      viewed();
      return true;
    }
    return acknowledgements.timer(name) || orders.timer(name);
  }

  /**
   * Returns the event of an executor's report, attributed to the leader's node because the leader
   * holds the connection.
   */
  Event took(Report report) {
    if (!(report.event() instanceof OperationFinished done)) {
      return report.event();
    }
    return new OperationFinished(done.key(), core.node(), done.request(), done.result());
  }

  /** Returns the component that handles executor shutdowns. */
  ExecutorShutdowns departures() {
    return departures;
  }

  /** Returns the component that routes actions to executors. */
  ExecutorActionRouter orders() {
    return orders;
  }

  /**
   * Dispatches the actions that are due, and permits executors to leave once their connections are
   * stopped.
   */
  void checkConnections() {
    release();
    departures.proceed();
  }
}
