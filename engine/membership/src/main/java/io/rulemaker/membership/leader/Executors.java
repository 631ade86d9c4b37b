package io.rulemaker.membership.leader;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.Event.OperationFinished;
import io.rulemaker.controller.FailCountAttributes;
import io.rulemaker.controller.Holder;
import io.rulemaker.controller.Holder.Contact;
import io.rulemaker.controller.LostExecutors;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberMessage.Report;
import io.rulemaker.membership.MemberMessage.ReportAck;
import io.rulemaker.membership.core.AlertSource;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.fencing.FencingCoordinator;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.Attributes;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.executors.AwaitedExecutors;
import io.rulemaker.membership.leader.executors.RegisteredExecutors;
import io.rulemaker.membership.leader.registry.ExecutorShutdowns;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.membership.status.StatusPublisher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Manages the executors registered with a leader: non-voting nodes that are scheduled as remote
 * nodes (L-38). The leader communicates with them directly. The member that runs an executor's
 * connection resource matters only to the scheduler.
 */
public final class Executors {
  /** How long a leader waits for a connected executor to register, in lease periods. */
  private static final int REGISTRATION_TIMEOUT_LEASES = 5;

  private final LocalNode self;
  private final Outbox out;
  private final MemberView view;
  private final AlertSource alerts;
  private final Term term;
  private final LeaderController control;
  private final NodeRegistry registry;
  private final FencingCoordinator fencings;
  private final StatusPublisher publisher;
  private final RegisteredExecutors registered;
  private final AwaitedExecutors awaited;
  private final ExecutorActionRouter router;
  private final ActionDispatcher dispatcher;
  private final ExecutorShutdowns shutdowns;
  private final Acknowledgements acknowledgements;
  private final ControlLoop loop;
  private final boolean startupFencing;
  private final boolean assumesMissingNodesDown;

  /** The first registration of each executor, which lists its pending actions at that time. */
  private final Map<String, MemberMessage.RegisterExecutor> initialRegistrations = new HashMap<>();

  Executors(
      LeaderContext leader,
      ExecutorActionRouter router,
      ActionDispatcher dispatcher,
      ExecutorShutdowns shutdowns,
      ControlLoop loop) {
    this.self = leader.member().self();
    this.out = leader.member().out();
    this.view = leader.member().view();
    this.alerts = leader.member().alerts();
    this.term = leader.term();
    this.control = leader.control();
    this.registry = leader.registry();
    this.fencings = leader.fencings();
    this.publisher = leader.publisher();
    this.registered = leader.registered();
    this.awaited = registered.awaited();
    this.router = router;
    this.dispatcher = dispatcher;
    this.shutdowns = shutdowns;
    this.acknowledgements = new Acknowledgements(leader);
    this.loop = loop;
    this.startupFencing = leader.start().startupFencing();
    this.assumesMissingNodesDown = leader.start().assumesMissingNodesDown();
  }

  public boolean isRegistered(String node) {
    return registered.has(node);
  }

  /** Starts the grace period, in ms, in which previously online executors must register. */
  void await(long forMs) {
    awaited.drainLost(view.executors());
    if (awaited.any()) {
      out.timer(AwaitedExecutors.TIMER, forMs);
    }
  }

  /** Handles a registration, which the executor repeats until it gets a response. */
  void registerExecutor(String node, MemberMessage.RegisterExecutor message) {
    String instance = message.instance();
    if (message.term() != term.number() || !view.executors().contains(node)) {
      return;
    }
    if (fencings.wasFenced(node, instance)) {
      out.send(node, new MemberMessage.FencedInstance(term.number(), node, instance));
      return;
    }
    fencings.recordInstanceUp(node, instance);
    String before = registered.add(node, instance);
    view.recordInstance(node, instance);
    registry.recordExecutorRegistered(node, message);
    awaited.remove(node);
    boolean restarted = before != null && !before.equals(instance);
    if (restarted) {
      loop.submit(new Event.RemoteLost(node, false));
    }
    // If the executor has acknowledgements for reports that this leader has not seen, its recorded
    // history is outdated.
    boolean missed = message.acknowledged() > publisher.lastProcessedReport(node, instance);
    Runnable acknowledge =
        () -> publisher.acknowledge(new ReportAck(node, instance, message.acknowledged()));
    if (!missed) {
      acknowledge.run();
    }
    boolean markedLost = before == null && FailCountAttributes.isMarkedLost(control.cib(), node);
    boolean reprobe =
        (registered.clearLost(node) && !restarted)
            || missed
            || (markedLost && !control.hasHistory(node))
            || (before == null && LostExecutors.isMarked(control.cib(), node));
    if (reprobe || markedLost) {
      term.guard().beginAdmission();
    }
    if (reprobe) {
      loop.submit(new Event.RemoteJoined(node)); // This event triggers a probe of the executor.
    } else if (markedLost) {
      // This event clears the failures of the executor's connection resource.
      loop.submit(new Event.HistoryCleared(node, null, true));
    }
    if (missed) {
      // Record the earlier acknowledgements only after the outdated history has been discarded.
      // Otherwise the next leader would trust that history.
      term.whenLeaseValid(acknowledge);
    }
    if (!instance.equals(before)) {
      initialRegistrations.put(node, message);
    }
    if (before == null && !message.busyResources().isEmpty()) {
      // Earlier leaders dispatched these actions. Probe the resources after the actions finish.
      List<Event> unknown = new ArrayList<>();
      message.busyResources().forEach(id -> unknown.add(new Event.HistoryCleared(id, node, false)));
      loop.submit(unknown);
    }
    if (before == null) {
      shutdowns.recordRegistration(node);
      // Housekeeping adds a connection resource for the executor if it has none.
      loop.requestHousekeeping();
      dispatcher.releaseQueuedFor(node);
      loop.submit(List.of());
    }
    acknowledgements.send(node, reprobe);
  }

  /**
   * Asks executors that were lost and have reconnected to register again. An executor that did not
   * detect the disconnection would otherwise wait forever for actions and responses.
   */
  void notifyUnregistered() {
    for (String node : registered.reconnected()) {
      out.send(node, new MemberMessage.Resign(term.number(), "the executor was disconnected"));
    }
  }

  /** Reports the executors that are no longer connected, in a single batch of events. */
  public void handleViewChange() {
    List<Supplier<Event>> losses = new ArrayList<>();
    for (String node : List.copyOf(registered.names())) {
      if (!view.executors().contains(node)) {
        boolean left = forget(node);
        // Read the history only when the event runs, because deferred work may discard it first.
        losses.add(() -> new Event.RemoteLost(node, !left && !control.hasHistory(node)));
      }
    }
    for (String node : awaited.drainLost(view.executors())) {
      eventsForMissingExecutor(node).forEach(event -> losses.add(() -> event));
    }
    if (!losses.isEmpty()) {
      term.whenLeaseValid(() -> loop.run(losses.stream().map(Supplier::get).toList()));
    }
    router.handleViewChange();
    term.whenLeaseValid(dispatcher::releaseConnectionAttempts);
  }

  /** Returns the events for a previously online executor that never registered with this leader. */
  private List<Event> eventsForMissingExecutor(String node) {
    if (assumesMissingNodesDown && !view.executors().contains(node)) {
      registry.recordDown(node);
    } else {
      registry.guard().recordLost(node);
    }
    List<Event> events = router.abandon(node);
    events.add(new Event.RemoteLost(node, startupFencing));
    events.add(new Event.RemoteLeft(node));
    return events;
  }

  /**
   * Handles the executors that are connected but fail to register, and so block all starts. They
   * count as lost if they can be fenced.
   */
  private void abandonUnregistered() {
    List<Event> losses = new ArrayList<>();
    for (String node : awaited.names()) {
      if (control.fences()) {
        awaited.remove(node);
        losses.addAll(eventsForMissingExecutor(node));
      } else {
        control.note(Holder.ofAnything(node, Contact.AWAITED).describe(), () -> awaited.has(node));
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

  /** Asks an executor to probe the resources it started, because its status was discarded. */
  void requestProbe(String node) {
    acknowledgements.send(node, true);
  }

  /** Processes the next report of a registered executor. */
  void processReport(String node, Report report) {
    if (report.isAbout(node)) { // An executor may report only about itself.
      alerts.operation(report.event());
      if (!isOutdated(node, report)) {
        loop.run(List.of(Attributes.evaluated(eventOf(report), control.cib())));
      }
    }
    acknowledgements.scheduleAcknowledgement(node);
  }

  /**
   * Returns the event in a report. An operation result is attributed to the leader's node, as if
   * that node ran the executor's connection resource.
   */
  private Event eventOf(Report report) {
    return report.event() instanceof OperationFinished done
        ? new OperationFinished(done.key(), self.name(), done.request(), done.result())
        : report.event();
  }

  /**
   * Returns whether a report is an operation result that must be ignored. That is the case if the
   * result predates the executor's registration, and another action on the same resource was still
   * pending at registration. A probe determines the resource's actual state instead.
   */
  private boolean isOutdated(String node, Report report) {
    MemberMessage.RegisterExecutor first = initialRegistrations.get(node);
    return first != null
        && report.number() <= first.lastReport()
        && report.event() instanceof OperationFinished done
        && first.busyResources().contains(done.request().resource());
  }

  /** Forgets a registered executor, and returns whether it had shut down gracefully. */
  private boolean forget(String node) {
    initialRegistrations.remove(node);
    registered.remove(node);
    acknowledgements.forget(node);

    boolean left = shutdowns.forget(node);
    if (left) {
      registry.recordExecutorLeft(node);
    } else {
      registry.recordExecutorLost(node);
    }
    return left;
  }

  /** Handles the timers related to executors. Ignores all other timers. */
  void handleTimer(String name) {
    if (name.equals(AwaitedExecutors.TIMER)) {
      if (awaited.onTimeout()) {
        out.timer(AwaitedExecutors.TIMER, REGISTRATION_TIMEOUT_LEASES * self.leaseMs());
      } else {
        abandonUnregistered();
      }
      handleViewChange();
    }
    router.handleTimer(name).ifPresent(loop::submit);
    acknowledgements.handleTimer(name);
  }
}
