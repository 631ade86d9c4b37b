package io.rulemaker.membership.leader;

import io.rulemaker.controller.Effects;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Event.FencingFinished;
import io.rulemaker.controller.Event.OperationFinished;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberMessage.Report;
import io.rulemaker.membership.MemberMessage.ReportAck;
import io.rulemaker.membership.core.AlertSource;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.fencing.InheritedCalls;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.Attributes;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.registry.ExclusionGuard;
import io.rulemaker.membership.lease.LeaderWork;
import io.rulemaker.membership.lease.LeaderWork.ProcessReports.Received;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.membership.status.StatusPublisher;
import java.util.ArrayList;
import java.util.List;

/**
 * Processes each node's reports exactly once and in order, even across leader changes.
 *
 * <p>Every controller step sends a status update to every follower. Operation results that arrive
 * in quick succession are therefore collected, and processed in one step.
 */
public final class ReportHandler {
  private static final String TIMER = "report batch";

  /** How long results are collected, in ms per follower that would receive their updates. */
  private static final long BATCH_MS_PER_FOLLOWER = 3;

  private final Outbox out;
  private final MemberView view;
  private final AlertSource alerts;
  private final Term term;
  private final StatusPublisher publisher;
  private final LeaderController control;
  private final ExclusionGuard guard;
  private final InheritedCalls inheritedCalls;
  private final ExecutorQuota quota;
  private final ControlLoop loop;
  private final Acknowledgements acknowledgements;
  private final FencingHandler fencingResults;
  private final List<Received> collected = new ArrayList<>();
  private boolean collecting;

  ReportHandler(
      LeaderContext leader,
      ControlLoop loop,
      Acknowledgements acknowledgements,
      FencingHandler fencingResults) {
    this.out = leader.member().out();
    this.view = leader.member().view();
    this.alerts = leader.member().alerts();
    this.term = leader.term();
    this.publisher = leader.publisher();
    this.control = leader.control();
    this.quota = new ExecutorQuota(control);
    this.guard = leader.registry().guard();
    this.inheritedCalls = leader.fencings().inheritedCalls();
    this.loop = loop;
    this.acknowledgements = acknowledgements;
    this.fencingResults = fencingResults;
  }

  /** Returns the events that no leader has processed yet, except invalid fencing results. */
  List<Event> unprocessedEvents(String node, List<Report> reports) {
    List<Event> events = new ArrayList<>();
    for (Report report : reports) {
      if (report.number() > publisher.lastProcessedReport(node, report.instance())
          && accept(node, report, events)) {
        events.addAll(
            report.event() instanceof FencingFinished fencing
                ? fencingResults.inherit(fencing, report.targetInstance(), false)
                : List.of(report.event()));
      }
    }
    return events;
  }

  /** Handles a report from a follower or this node. */
  public void handle(String node, Report report) {
    Received received = new Received(node, report);
    if (!(report.event() instanceof OperationFinished)) {
      submitCollected();
      if (report.event() instanceof FencingFinished fencing
          && fencing.confirmsTargetDown()
          && fencing.result().byWatchdog()
          && term.quorate()) {
        term.revalidateLease(); // The target may have joined a quorum in a later term.
      }
      term.whenLeaseValid(new LeaderWork.ProcessReports(List.of(received)));
      return;
    }
    collected.add(received);
    if (!collecting) {
      beginBatch();
    }
  }

  /** Processes the collected results when their timer expires. Ignores all other timers. */
  void handleTimer(String name) {
    if (name.equals(TIMER)) {
      collecting = false;
      if (!collected.isEmpty()) {
        beginBatch();
      }
    }
  }

  private void beginBatch() {
    collecting = true;
    out.timer(TIMER, BATCH_MS_PER_FOLLOWER * term.followers().others().size());
    submitCollected();
  }

  private void submitCollected() {
    List<Received> batch = List.copyOf(collected);
    collected.clear();
    if (!batch.isEmpty()) {
      term.whenLeaseValid(new LeaderWork.ProcessReports(batch));
    }
  }

  void process(List<Received> batch) {
    List<Event> events = new ArrayList<>();
    for (Received received : batch) {
      String node = received.node();
      Report report = received.report();
      if (!isNext(node, report) || !accept(node, report, events)) {
        continue;
      }
      if (report.event() instanceof FencingFinished fencing) {
        fencingResults.handle(node, fencing, report.targetInstance());
      } else {
        events.add(Attributes.evaluated(report.event(), control.cib()));
      }
    }
    if (!events.isEmpty()) {
      loop.run(events);
    } else {
      loop.execute(new Effects(List.of())); // A migration may have waited for a reservation.
    }
  }

  private boolean isNext(String node, Report report) {
    String instance = term.followers().instance(node);
    if (!view.isMember(node) && instance != null && !instance.equals(report.instance())) {
      // A delayed registration has replaced the sender's, so it must register again.
      out.send(node, new MemberMessage.Resign(term.number(), "another instance has registered"));
    }
    // The controller ignores a node that it considers lost. Like a report that is out of order, the
    // report will be resent.
    return term.followers().isIntroduced(node)
        && report.instance().equals(instance)
        && report.number() == publisher.lastProcessedReport(node, report.instance()) + 1;
  }

  /**
   * Acknowledges a report. Returns false if it confirms a reservation, or if it comes from an
   * executor and concerns another node or exceeds its quota.
   */
  private boolean accept(String node, Report report, List<Event> batch) {
    publisher.acknowledge(new ReportAck(node, report.instance(), report.number()));
    if (!view.isMember(node)) {
      acknowledgements.schedule();
      if (!report.isAbout(node) || !quota.permits(node, report.event(), batch)) {
        return false;
      }
      alerts.operation(report.event());
    }
    guard.recordReport(node, report);
    if (report.event() instanceof FencingFinished result) {
      inheritedCalls.finish(node, result);
    }
    return !(report.event() instanceof OperationFinished done)
        || loop.reservations().handleResult(done);
  }
}
