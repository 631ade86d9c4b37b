package io.rulemaker.membership.core;

import io.rulemaker.controller.Event;
import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.MemberMessage.Report;
import io.rulemaker.membership.MemberMessage.ReportAck;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * This node's reports, such as operation results, that no leader has acknowledged yet. They are
 * resent to each new leader, because a failed leader may have been the only node that received
 * them.
 */
public final class Reports {
  private final String node;
  private final String instance;
  private final Deque<Report> unacknowledged = new ArrayDeque<>();
  private long number;
  private long sentMs;

  public Reports(String node, String instance) {
    this.node = node;
    this.instance = instance;
  }

  /** Creates and stores the report of an event. The caller sends it if there is a leader. */
  public Report add(Event event, @Nullable String targetInstance, long nowMs) {
    if (unacknowledged.isEmpty()) {
      sentMs = nowMs;
    }
    Report report = new Report(instance, ++number, event, targetInstance);
    unacknowledged.add(report);
    return report;
  }

  /** Removes the reports that a leader has acknowledged and replicated to other members. */
  public void acknowledged(List<ReportAck> all) {
    for (ReportAck acknowledged : all) {
      if (acknowledged.node().equals(node) && acknowledged.instance().equals(instance)) {
        while (!unacknowledged.isEmpty()
            && unacknowledged.peek().number() <= acknowledged.number()) {
          unacknowledged.remove();
        }
      }
    }
    long first = unacknowledged.isEmpty() ? number + 1 : unacknowledged.peek().number();
    Invariant.check(
        first == acknowledged() + 1,
        "the first unacknowledged report follows the last acknowledged one",
        first,
        acknowledged());
  }

  /** Returns the reports to resend because their acknowledgement is overdue, oldest first. */
  public List<Report> dueForResend(long nowMs, long afterMs) {
    if (unacknowledged.isEmpty() || nowMs - sentMs < afterMs) {
      return List.of();
    }
    sentMs = nowMs;
    return unacknowledged();
  }

  /** Returns the sequence number of the last acknowledged report; 0 if there is none. */
  public long acknowledged() {
    return number - unacknowledged.size();
  }

  public long last() {
    return number;
  }

  public List<Report> unacknowledged() {
    return List.copyOf(unacknowledged);
  }
}
