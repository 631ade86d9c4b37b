package io.rulemaker.node.integration;

import io.rulemaker.cib.integration.Integration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One member's undelivered events for one integration, oldest first. The leader sends all of them.
 * A follower sends only those that the leader has missed.
 */
final class EventQueue {
  /** The maximum number of queued events on the leader; beyond it, the oldest are dropped. */
  static final int MAX_SIZE = 1_000;

  private final Deque<Entry> entries = new ArrayDeque<>();

  /** The steps that this member has seen before a gap or a change of the term. */
  private final List<SettledEvents.Range> endedRuns = new ArrayList<>();

  /** The steps that this member has seen since then. */
  private SettledEvents.@Nullable Range run;

  private SettledEvents settled = SettledEvents.NONE;
  private boolean isLeader;
  private long revision;

  /**
   * An event in a queue.
   *
   * @param since the position from which this member had seen every step; null for an incident
   */
  record Queued(Notification event, @Nullable EventPosition since) {
    Queued {
      Objects.requireNonNull(event);
    }
  }

  private static final class Entry {
    final Queued queued;
    int idleRounds;
    boolean missedByLeader;

    /**
     * Whether the event has waited through an outage or a restart. Members find incidents
     * independently, so otherwise one that the leader does not send is taken for a duplicate.
     */
    boolean delayed;

    Entry(Queued queued, boolean delayed) {
      this.queued = queued;
      this.delayed = delayed;
    }
  }

  EventQueue(List<Queued> stored) {
    stored.forEach(each -> entries.add(new Entry(each, /* delayed= */ true)));
  }

  /** Records that this member has seen a step. Call it before adding the events of that step. */
  synchronized void observe(long term, long step) {
    EventPosition from = EventPosition.startOf(term, step);
    if (run != null && run.to().term() == term && run.to().step() + 1 == step) {
      from = run.from();
    } else if (run != null) {
      endedRuns.add(run);
    }
    run = new SettledEvents.Range(from, EventPosition.endOf(term, step));
  }

  /** Queues an event unless it is known, and returns the events that were dropped to make room. */
  synchronized List<Notification> add(Notification event) {
    EventPosition position = event.position();
    if ((position != null && settled.contains(position))
        || entries.stream().anyMatch(entry -> entry.queued.event().isSameAs(event))) {
      return List.of();
    }
    entries.add(
        new Entry(
            new Queued(event, position == null || run == null ? null : run.from()),
            /* delayed= */ false));
    revision++;
    notifyAll();
    List<Notification> dropped = new ArrayList<>();
    // A follower has room to learn of the leader's drops, so that each is counted only once.
    while (entries.size() > (isLeader ? MAX_SIZE : 2 * MAX_SIZE)) {
      Queued oldest = entries.remove().queued;
      dropped.add(oldest.event());
      if (isLeader) {
        markSettled(oldest);
      }
    }
    return dropped;
  }

  /** Removes an event that was delivered or rejected. */
  synchronized void settle(Queued queued) {
    remove(entry -> entry.queued == queued);
    markSettled(queued);
  }

  private void markSettled(Queued queued) {
    EventPosition position = queued.event().position();
    if (position == null) {
      settled = settled.withIncident(queued.event().incident());
    } else {
      EventPosition from = Objects.requireNonNullElse(queued.since(), position);
      settled = settled.with(new SettledEvents.Range(from, position));
    }
  }

  /** Removes the events that other members have settled. */
  synchronized void merge(SettledEvents others) {
    settled = settled.and(others);
    remove(
        entry -> {
          Notification event = entry.queued.event();
          if (event.position() != null) {
            return settled.contains(event.position());
          }
          // Incidents can end out of order, so the leader sends each one that it reports itself.
          return isLeader || entry.delayed
              ? settled.incidents().contains(event.incident())
              : settled.hasPassed(event.incident());
        });
  }

  /** Records that the leader cannot deliver at present. */
  synchronized void leaderIsRetrying() {
    entries.forEach(entry -> entry.delayed = true);
  }

  /**
   * Records on a follower that the leader has nothing left to send. An event that outlasts enough
   * of these rounds is one that the leader has missed, unless the leader has seen its step.
   */
  synchronized void leaderIsIdle(SettledEvents leader, int requiredRounds) {
    for (Entry entry : entries) {
      entry.missedByLeader |=
          (entry.queued.event().position() != null || entry.delayed)
              && ++entry.idleRounds >= requiredRounds;
    }
    remove(
        entry -> {
          EventPosition position = entry.queued.event().position();
          return entry.missedByLeader && position != null && leader.follows(position);
        });
    notifyAll();
  }

  /** Removes the events that the integration no longer subscribes to. */
  synchronized void retainWanted(Integration integration) {
    remove(entry -> !integration.wants(entry.queued.event().kind()));
  }

  private void remove(Predicate<Entry> condition) {
    if (entries.removeIf(condition)) {
      revision++;
    }
  }

  synchronized void setLeader(boolean leader) {
    isLeader = leader;
    notifyAll();
  }

  /** Returns the event that this member must send next. */
  synchronized Optional<Queued> next() {
    return entries.stream()
        .filter(entry -> isLeader || entry.missedByLeader)
        .map(entry -> entry.queued)
        .findFirst();
  }

  synchronized Queued awaitNext() throws InterruptedException {
    while (next().isEmpty()) {
      wait();
    }
    return next().orElseThrow();
  }

  /** Returns what the other members need to know. */
  synchronized SettledEvents settled() {
    if (!isLeader) {
      return settled;
    }
    if (entries.isEmpty()) {
      endedRuns.forEach(each -> settled = settled.with(each));
      endedRuns.clear();
    }
    return settled.withFollowing(run == null ? null : run.from());
  }

  synchronized int size() {
    return entries.size();
  }

  synchronized List<Queued> snapshot() {
    return entries.stream().map(entry -> entry.queued).toList();
  }

  /** Returns a number that changes whenever the events change. */
  synchronized long revision() {
    return revision;
  }
}
