package io.rulemaker.engine.member.core;

import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.member.MemberMessage.Report;
import io.rulemaker.engine.member.MemberMessage.Taken;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * This node's reports that have not been durably acknowledged yet. They are resent to each new
 * leader, because a failed leader may have been the only node that received them.
 */
public final class Reports {
  private final String node;
  private final String instance;
  private final Deque<Report> open = new ArrayDeque<>();
  private long number;
  private long sentMs;

  public Reports(String node, String instance) {
    this.node = node;
    this.instance = instance;
  }

  /**
   * Adds a report of an event; the caller sends it if there is a leader.
   *
   * @param nowMs monotonic time, in ms
   */
  public Report add(Event event, String about, long nowMs) {
    if (open.isEmpty()) {
      sentMs = nowMs;
    }
    Report report = new Report(instance, ++number, event, about);
    open.add(report);
    return report;
  }

  /** Removes the reports that a leader has acknowledged and replicated to other members. */
  public void taken(List<Taken> all) {
    for (Taken taken : all) {
      if (taken.node().equals(node) && taken.instance().equals(instance)) {
        while (!open.isEmpty() && open.peek().number() <= taken.number()) {
          open.remove();
        }
      }
    }
  }

  /** Returns the reports to resend because their acknowledgement is overdue, oldest first. */
  public List<Report> dueForResend(long nowMs, long afterMs) {
    if (open.isEmpty() || nowMs - sentMs < afterMs) {
      return List.of();
    }
    sentMs = nowMs;
    return open();
  }

  /** Returns the number of the last durably acknowledged report. */
  public long taken() {
    return number - open.size();
  }

  /** Returns the number of the last report. */
  public long last() {
    return number;
  }

  /** Returns the unacknowledged reports, oldest first. */
  public List<Report> open() {
    return List.copyOf(open);
  }
}
