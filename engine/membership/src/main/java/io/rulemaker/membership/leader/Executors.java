package io.rulemaker.membership.leader;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.Event.OperationFinished;
import io.rulemaker.controller.FailCountAttributes;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberMessage.Report;
import io.rulemaker.membership.MemberMessage.ReportAck;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.fencing.FencingCoordinator;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.executors.Acknowledgements;
import io.rulemaker.membership.leader.executors.AwaitedExecutors;
import io.rulemaker.membership.leader.executors.RegisteredExecutors;
import io.rulemaker.membership.leader.executors.StartBarrier;
import io.rulemaker.membership.leader.executors.UnprobedExecutors;
import io.rulemaker.membership.leader.registry.ExecutorShutdowns;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.membership.status.StatusPublisher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Manages the executors registered with a leader: non-voting nodes that are scheduled as remote
 * nodes (L-38). The leader communicates with them directly; which member holds the connection
 * resource matters only to the scheduler.
 */
public final class Executors {
  private final LocalNode self;
  private final Outbox out;
  private final MemberView view;
  private final Term term;
  private final LeaderController control;
  private final NodeRegistry registry;
  private final FencingCoordinator fencings;
  private final StatusPublisher publisher;
  private final RegisteredExecutors registered;
  private final UnprobedExecutors unprobed;
  private final StartBarrier startBarrier;
  private final ExecutorActionRouter router;
  private final ActionDispatcher dispatcher;
  private final ExecutorShutdowns shutdowns;
  private final Acknowledgements acknowledgements;
  private final ControlLoop loop;
  private final boolean startupFencing;

  /**
   * The first {@code RegisterExecutor} of each registered executor, which lists its pending actions
   * at that time.
   */
  private final Map<String, MemberMessage.RegisterExecutor> initialRegistrations = new HashMap<>();

  public Executors(
      LocalNode self,
      Outbox out,
      MemberView view,
      Term term,
      LeaderController control,
      NodeRegistry registry,
      FencingCoordinator fencings,
      StatusPublisher publisher,
      RegisteredExecutors registered,
      UnprobedExecutors unprobed,
      StartBarrier startBarrier,
      ExecutorActionRouter router,
      ActionDispatcher dispatcher,
      ExecutorShutdowns shutdowns,
      Acknowledgements acknowledgements,
      ControlLoop loop,
      boolean startupFencing) {
    this.self = self;
    this.out = out;
    this.view = view;
    this.term = term;
    this.control = control;
    this.registry = registry;
    this.fencings = fencings;
    this.publisher = publisher;
    this.registered = registered;
    this.unprobed = unprobed;
    this.startBarrier = startBarrier;
    this.router = router;
    this.dispatcher = dispatcher;
    this.shutdowns = shutdowns;
    this.acknowledgements = acknowledgements;
    this.loop = loop;
    this.startupFencing = startupFencing;
  }

  /** Starts waiting for the executors that were up, with the given timeout in ms. */
  void await(long forMs) {
    registered.awaited().names().forEach(unprobed::wasUp);
    registered.awaited().drainLost(view.executors());
    if (registered.awaited().any()) {
      out.timer(AwaitedExecutors.TIMER, forMs);
    }
  }

  /**
   * Handles an executor's {@code RegisterExecutor}, which the executor repeats until it gets a
   * response.
   */
  void registerExecutor(String node, MemberMessage.RegisterExecutor message) {
    if (message.term() != term.number() || !view.executors().contains(node)) {
      return;
    }
    if (fencings.wasFenced(node, message.instance())) {
      out.send(node, new MemberMessage.FencedInstance(term.number(), node, message.instance()));
      return;
    }
    fencings.recordInstanceUp(node, message.instance());
    String before = registered.add(node, message.instance());
    view.recordInstance(node, message.instance());
    registry.recordExecutorRegistered(node);
    if (registered.awaited().remove(node)) {
      unprobed.recordRegistration(node);
      startBarrier.recordRegistration(node, message.lastReport());
      long known = publisher.lastProcessedReport(node, message.instance());
      startBarrier.recordReport(node, Math.max(known, message.acknowledged()));
    }
    boolean other = before != null && !before.equals(message.instance());
    if (other) {
      loop.submit(new Event.RemoteLost(node, false));
    }
    // Earlier leaders may have acknowledged reports that this leader has not seen.
    boolean missed =
        message.acknowledged() > publisher.lastProcessedReport(node, message.instance());
    Runnable acknowledge =
        () ->
            publisher.acknowledge(new ReportAck(node, message.instance(), message.acknowledged()));
    if (!missed) {
      acknowledge.run();
    }
    boolean heldLost = before == null && isMarkedLost(node);
    boolean reprobe =
        (registered.clearLost(node) && !other) || missed || (heldLost && unprobed.isUnknown(node));
    if (reprobe) {
      loop.submit(new Event.RemoteJoined(node)); // triggers a probe
    } else if (heldLost) {
      loop.submit(
          new Event.HistoryCleared(node, null, true)); // clears only the history of its connection
    }
    if (missed) {
      // Only after the probe is recorded, or the next leader would trust the outdated history.
      term.whenLeaseValid(acknowledge);
    }
    if (!message.instance().equals(before)) {
      initialRegistrations.put(node, message);
    }
    if (before == null && !message.busyResources().isEmpty()) {
      List<Event> unknown =
          new ArrayList<>(); // actions from earlier leaders: probes wait for them to finish
      message
          .busyResources()
          .forEach(each -> unknown.add(new Event.HistoryCleared(each, node, false)));
      loop.submit(unknown);
    }
    if (before == null) {
      shutdowns.recordRegistration(node);
      loop.requestHousekeeping(); // it needs a connection resource
      dispatcher.releaseQueuedFor(node);
      loop.submit(List.of());
    }
    acknowledgements.send(node, reprobe);
  }

  /**
   * Notifies executors that were lost and have reconnected that they are no longer registered. An
   * executor that did not detect the disconnection would otherwise wait forever for actions and
   * responses.
   */
  void notifyUnregistered() {
    term.whenLeaseValid(dispatcher::releaseStarts);
    for (String node : registered.reconnected()) {
      out.send(node, new MemberMessage.Resign(term.number(), "the executor was disconnected"));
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

  /**
   * Handles a view change. Executors lost at the same time are reported in a single batch of
   * events.
   */
  public void handleViewChange() {
    List<Event> losses = new ArrayList<>();
    for (String node : List.copyOf(registered.names())) {
      if (!view.executors().contains(node)) {
        losses.add(forget(node));
      }
    }
    registered
        .awaited()
        .drainLost(view.executors())
        .forEach(node -> losses.addAll(eventsForMissingExecutor(node)));
    if (!losses.isEmpty()) {
      loop.submit(losses);
    }
    router.handleViewChange();
    term.whenLeaseValid(dispatcher::releaseConnectionAttempts);
  }

  /**
   * Returns the events for an executor that was up but never registered, so its resources are
   * unknown.
   */
  private List<Event> eventsForMissingExecutor(String node) {
    List<Event> events = router.abandon(node);
    events.add(new Event.RemoteLost(node, startupFencing));
    events.add(new Event.RemoteLeft(node));
    return events;
  }

  /**
   * Handles executors that are connected but unregistered, for example because of a full disk, and
   * whose resources are unknown. They block all starts, so they are fenced or the operator is
   * notified.
   */
  private void abandonUnprobed() {
    List<Event> losses = new ArrayList<>();
    for (String node : registered.awaited().names()) {
      if (!unprobed.isProbeAwaited(node)) {
        continue;
      }
      if (startupFencing && control.fences()) {
        registered.awaited().remove(node);
        losses.addAll(eventsForMissingExecutor(node));
      } else {
        control.note(
            "Starts are blocked until the resources are known on executor ["
                + node
                + "], which is connected but does not respond. Check whether its disk is full, or"
                + " power it off");
      }
    }
    if (!losses.isEmpty()) {
      loop.submit(losses);
    }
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
    MemberMessage.RegisterExecutor first = initialRegistrations.get(node);
    return first != null
        && report.number() <= first.lastReport()
        && report.event() instanceof OperationFinished done
        && first.busyResources().contains(done.request().resource());
  }

  private Event forget(String node) {
    initialRegistrations.remove(node);
    registered.remove(node);
    startBarrier.lost(node);
    acknowledgements.forget(node);

    boolean left = shutdowns.forget(node);
    if (left) {
      registry.recordExecutorDown(node);
    }
    return new Event.RemoteLost(node, !left && unprobed.isUnknown(node));
  }

  /** Handles a timer; ignores one that is not related to executors. */
  void handleTimer(String name) {
    if (name.equals(AwaitedExecutors.TIMER)) {
      if (registered.awaited().onTimeout()) {
        out.timer(
            AwaitedExecutors.TIMER, StartBarrier.REGISTRATION_TIMEOUT_LEASES * self.leaseMs());
      } else {
        abandonUnprobed();
      }
      handleViewChange();
    }
    router.handleTimer(name).ifPresent(loop::submit);
    acknowledgements.handleTimer(name);
  }

  /**
   * Returns the event of an executor's report, attributed to the leader's node because the leader
   * holds the connection.
   */
  Event eventOf(Report report) {
    if (!(report.event() instanceof OperationFinished done)) {
      return report.event();
    }
    return new OperationFinished(done.key(), self.name(), done.request(), done.result());
  }
}
