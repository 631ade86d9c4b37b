package io.rulemaker.membership.leader;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.Event.FencingFinished;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberMessage.Report;
import io.rulemaker.membership.MemberMessage.ReportAck;
import io.rulemaker.membership.MemberMessage.VoteResponse;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.Attributes;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.executors.RegisteredExecutors;
import io.rulemaker.membership.leader.registry.ExclusionGuard;
import io.rulemaker.membership.leader.registry.ExecutorShutdowns;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.membership.status.StatusPublisher;
import java.util.ArrayList;
import java.util.List;

/** Processes each node's reports exactly once and in order, even across leader changes. */
public final class ReportHandler {
  private final Outbox out;
  private final Term term;
  private final StatusPublisher publisher;
  private final LeaderController control;
  private final RegisteredExecutors registered;
  private final ExclusionGuard guard;
  private final ExecutorShutdowns shutdowns;
  private final ControlLoop loop;
  private final Executors executors;
  private final FencingHandler fencingResults;

  ReportHandler(
      LeaderContext leader,
      ExecutorShutdowns shutdowns,
      ControlLoop loop,
      Executors executors,
      FencingHandler fencingResults) {
    this.out = leader.member().out();
    this.term = leader.term();
    this.publisher = leader.publisher();
    this.control = leader.control();
    this.registered = leader.registered();
    this.guard = leader.registry().guard();
    this.shutdowns = shutdowns;
    this.loop = loop;
    this.executors = executors;
    this.fencingResults = fencingResults;
  }

  /** Records which of a follower's reports earlier leaders have already processed. */
  void recordProcessedReports(String node, VoteResponse vote) {
    publisher.acknowledge(new ReportAck(node, vote.instance(), vote.acknowledged()));
  }

  /** Returns the events that no leader has processed yet, except invalid fencing results. */
  List<Event> unprocessedEvents(String node, List<Report> reports) {
    List<Event> events = new ArrayList<>();
    for (Report report : reports) {
      if (report.number() > publisher.lastProcessedReport(node, report.instance())) {
        publisher.acknowledge(new ReportAck(node, report.instance(), report.number()));
        guard.recordReport(node, report);
        if (!(report.event() instanceof FencingFinished fencing)
            || fencingResults.recordInheritedFencing(fencing, report.targetInstance())) {
          events.add(report.event());
        }
      }
    }
    return events;
  }

  /** Handles a report from a follower, an executor or this node. */
  public void handle(String node, Report report) {
    term.whenLeaseValid(() -> process(node, report));
  }

  private void process(String node, Report report) {
    String instance =
        registered.has(node) ? registered.instance(node) : term.followers().instance(node);
    // The controller ignores a member that it considers lost; the report will be resent.
    boolean known = registered.has(node) || term.followers().isIntroduced(node);
    boolean next =
        known
            && report.instance().equals(instance)
            && report.number() == publisher.lastProcessedReport(node, report.instance()) + 1;
    if (!next) {
      // The report is a duplicate or is out of order. An out-of-order report will be resent.
      if (registered.has(node) && !report.instance().equals(instance)) {
        // The report comes from an instance other than the registered one, so tell the sender to
        // register again.
        out.send(node, new MemberMessage.Resign(term.number(), "another instance has registered"));
      }
      return;
    }
    publisher.acknowledge(new ReportAck(node, report.instance(), report.number()));
    guard.recordReport(node, report);
    if (registered.has(node)) {
      executors.processReport(node, report);
    } else if (report.event() instanceof FencingFinished fencing) {
      fencingResults.handle(node, fencing, report.targetInstance());
    } else {
      loop.run(List.of(Attributes.evaluated(report.event(), control.cib())));
      shutdowns.handleResult(report.event()).ifPresent(loop::submit);
    }
  }
}
