package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.control.Event.FencingFinished;
import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.MemberMessage.Grant;
import io.rulemaker.engine.member.MemberMessage.Report;
import io.rulemaker.engine.member.MemberMessage.Taken;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.lease.Term;
import io.rulemaker.engine.member.status.StatusPublisher;
import java.util.ArrayList;
import java.util.List;

/**
 * Processes the reports of members and executors exactly once and in per-node order, across leader
 * changes.
 */
public record ReportHandler(
    Core core,
    Term term,
    ControlLoop control,
    Executors executors,
    RegisteredExecutors attending,
    FencingHandler fencings,
    StatusPublisher publisher) {
  /**
   * Records which of a follower's reports earlier leaders processed, so that they are not processed
   * again.
   */
  void recordProcessedReports(String node, Grant grant) {
    publisher.took(new Taken(node, grant.instance(), grant.taken()));
  }

  /** Returns the events that no leader has processed yet, except invalid fencing results. */
  List<Event> fresh(String node, List<Report> reports) {
    List<Event> events = new ArrayList<>();
    for (Report report : reports) {
      if (report.number() > publisher.lastProcessedReport(node, report.instance())) {
        publisher.took(new Taken(node, report.instance(), report.number()));
        if (report.event() instanceof FencingFinished fencing) {
          if (!fencings.recordInheritedFencing(fencing, report.about())) {
            continue;
          }
        }
        events.add(report.event());
      }
    }
    return events;
  }

  /** Handles a report from a follower, an executor or this node. */
  public void take(String node, Report report) {
    term.whenSure(
        () -> {
          String instance =
              attending.has(node) ? attending.instance(node) : term.followers().instance(node);
          // The controller ignores a member that it considers lost; the report will be resent.
          boolean known = attending.has(node) || term.followers().isIntroduced(node);
          boolean next =
              known
                  && report.instance().equals(instance)
                  && report.number() == publisher.lastProcessedReport(node, report.instance()) + 1;
          if (!next) {
            // A duplicate, or an earlier report was lost, in which case both will be resent.
            if (attending.has(node) && !report.instance().equals(instance)) {
              // Another instance has registered for this node since, so the sender must register
              // again.
              core.out.send(
                  node, new MemberMessage.Resign(term.epoch(), "another instance attended"));
            }
            return;
          }
          publisher.took(new Taken(node, report.instance(), report.number()));
          if (attending.has(node)) {
            executors.startBarrier().took(node, report.number());
            if (report.isAbout(node)) { // an executor may report only about itself
              core.alerts.operation(report.event());
              if (!executors.isOutdated(node, report)) {
                control.run(List.of(Attributes.evaluated(executors.took(report), control.cib())));
              }
            }
            executors.acknowledgements().scheduleAcknowledgement(node);
          } else if (report.event() instanceof FencingFinished fencing) {
            fencings.take(node, fencing, report.about());
          } else {
            control.run(List.of(Attributes.evaluated(report.event(), control.cib())));
            executors.departures().ended(report.event());
          }
        });
  }
}
