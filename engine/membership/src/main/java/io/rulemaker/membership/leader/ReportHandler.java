package io.rulemaker.membership.leader;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.Event.FencingFinished;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberMessage.Report;
import io.rulemaker.membership.MemberMessage.ReportAck;
import io.rulemaker.membership.MemberMessage.VoteResponse;
import io.rulemaker.membership.core.AlertSource;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.Attributes;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.registry.ExclusionGuard;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.membership.status.StatusPublisher;
import java.util.ArrayList;
import java.util.List;

/** Processes each node's reports exactly once and in order, even across leader changes. */
public final class ReportHandler {
  private final Outbox out;
  private final MemberView view;
  private final AlertSource alerts;
  private final Term term;
  private final StatusPublisher publisher;
  private final LeaderController control;
  private final ExclusionGuard guard;
  private final ControlLoop loop;
  private final Acknowledgements acknowledgements;
  private final FencingHandler fencingResults;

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
    this.guard = leader.registry().guard();
    this.loop = loop;
    this.acknowledgements = acknowledgements;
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
        if (accept(node, report)
            && (!(report.event() instanceof FencingFinished fencing)
                || fencingResults.recordInheritedFencing(fencing, report.targetInstance()))) {
          events.add(report.event());
        }
      }
    }
    return events;
  }

  /** Handles a report from a follower or this node. */
  public void handle(String node, Report report) {
    term.whenLeaseValid(() -> process(node, report));
  }

  private void process(String node, Report report) {
    String instance = term.followers().instance(node);
    if (!view.isMember(node) && instance != null && !instance.equals(report.instance())) {
      // A delayed registration has replaced the sender's, so it must register again.
      out.send(node, new MemberMessage.Resign(term.number(), "another instance has registered"));
    }
    // The controller ignores a node that it considers lost. Like a report that is out of order, the
    // report will be resent.
    boolean next =
        term.followers().isIntroduced(node)
            && report.instance().equals(instance)
            && report.number() == publisher.lastProcessedReport(node, report.instance()) + 1;
    if (!next || !accept(node, report)) {
      return;
    }
    if (report.event() instanceof FencingFinished fencing) {
      fencingResults.handle(node, fencing, report.targetInstance());
    } else {
      loop.run(List.of(Attributes.evaluated(report.event(), control.cib())));
    }
  }

  /**
   * Acknowledges a report. Returns false if it comes from an executor and concerns another node.
   */
  private boolean accept(String node, Report report) {
    publisher.acknowledge(new ReportAck(node, report.instance(), report.number()));
    if (!view.isMember(node)) {
      acknowledgements.recordReport(node);
      if (!report.isAbout(node)) {
        return false;
      }
      alerts.operation(report.event());
    }
    guard.recordReport(node, report);
    return true;
  }
}
