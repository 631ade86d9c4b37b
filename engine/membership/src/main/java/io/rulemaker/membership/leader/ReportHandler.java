package io.rulemaker.membership.leader;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.Event.FencingFinished;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberMessage.Report;
import io.rulemaker.membership.MemberMessage.ReportAck;
import io.rulemaker.membership.MemberMessage.VoteResponse;
import io.rulemaker.membership.core.AlertSource;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.leader.control.Attributes;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.executors.Acknowledgements;
import io.rulemaker.membership.leader.executors.RegisteredExecutors;
import io.rulemaker.membership.leader.executors.StartBarrier;
import io.rulemaker.membership.leader.registry.ExecutorShutdowns;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.membership.status.StatusPublisher;
import java.util.ArrayList;
import java.util.List;

/**
 * Processes the reports of members and executors exactly once and in per-node order, across leader
 * changes.
 */
public record ReportHandler(
    Outbox out,
    AlertSource alerts,
    Term term,
    StatusPublisher publisher,
    LeaderController control,
    RegisteredExecutors registered,
    StartBarrier startBarrier,
    ExecutorShutdowns shutdowns,
    ControlLoop loop,
    Acknowledgements acknowledgements,
    Executors executors,
    FencingHandler fencingResults) {
  /**
   * Records which of a follower's reports earlier leaders processed, so that they are not processed
   * again.
   */
  void recordProcessedReports(String node, VoteResponse vote) {
    publisher.acknowledge(new ReportAck(node, vote.instance(), vote.acknowledged()));
  }

  /** Returns the events that no leader has processed yet, except invalid fencing results. */
  List<Event> unprocessedEvents(String node, List<Report> reports) {
    List<Event> events = new ArrayList<>();
    for (Report report : reports) {
      if (report.number() > publisher.lastProcessedReport(node, report.instance())) {
        publisher.acknowledge(new ReportAck(node, report.instance(), report.number()));
        if (report.event() instanceof FencingFinished fencing) {
          if (!fencingResults.recordInheritedFencing(fencing, report.targetInstance())) {
            continue;
          }
        }
        events.add(report.event());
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
      // A duplicate, or an earlier report was lost, in which case both will be resent.
      if (registered.has(node) && !report.instance().equals(instance)) {
        // Another instance has registered for this node since, so the sender must register
        // again.
        out.send(node, new MemberMessage.Resign(term.number(), "another instance has registered"));
      }
      return;
    }
    publisher.acknowledge(new ReportAck(node, report.instance(), report.number()));
    if (registered.has(node)) {
      startBarrier.recordReport(node, report.number());
      if (report.isAbout(node)) { // an executor may report only about itself
        alerts.operation(report.event());
        if (!executors.isOutdated(node, report)) {
          loop.run(List.of(Attributes.evaluated(executors.eventOf(report), control.cib())));
        }
      }
      acknowledgements.scheduleAcknowledgement(node);
    } else if (report.event() instanceof FencingFinished fencing) {
      fencingResults.handle(node, fencing, report.targetInstance());
    } else {
      loop.run(List.of(Attributes.evaluated(report.event(), control.cib())));
      shutdowns.ended(report.event()).ifPresent(loop::submit);
    }
  }
}
