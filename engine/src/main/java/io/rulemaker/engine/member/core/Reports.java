package io.rulemaker.engine.member.core;

import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.member.MemberMessage.Report;
import io.rulemaker.engine.member.MemberMessage.Taken;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The reports of this node that may not have reached a leader for good. A leader that is lost may
 * have been the only one that knew them, so that they are sent to the next one again.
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

  /** Removes the reports that a leader has taken, and that other members know, too. */
  public void taken(List<Taken> all) {
    for (Taken taken : all) {
      if (taken.node().equals(node) && taken.instance().equals(instance)) {
        while (!open.isEmpty() && open.peek().number() <= taken.number()) {
          open.remove();
        }
      }
    }
  }

  /** Returns the reports to send again because an answer is overdue, oldest first. */
  public List<Report> toSend(long nowMs, long afterMs) {
    if (open.isEmpty() || nowMs - sentMs < afterMs) {
      return List.of();
    }
    sentMs = nowMs;
    return open();
  }

  /** The number of the last report that was taken for good. */
  public long taken() {
    return number - open.size();
  }

  /** The number of the last report. */
  public long last() {
    return number;
  }

  /** The reports that were not taken yet, oldest first. */
  public List<Report> open() {
    return List.copyOf(open);
  }
}
