package io.rulemaker.node.diagnostics;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.IncidentExport;
import io.rulemaker.membership.Reply;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.transition.GraphXml;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Keeps what is needed to export recent incidents: snapshots of the idle cluster, and the events
 * that followed them. Times are those of the leader, in ms since the Unix epoch. Thread-safe.
 */
public final class IncidentJournal {
  private static final long SNAPSHOT_INTERVAL_MS = 5_000;

  /** The interval if only attributes have changed, which some agents do all the time. */
  private static final long IDLE_SNAPSHOT_INTERVAL_MS = 60_000;

  /** The limit for the events, in XML elements of configurations. */
  private static final int MAX_SIZE = 200_000;

  private static final int EVENT_SIZE = 20;

  private final Deque<Entry> entries = new ArrayDeque<>();
  private final NavigableMap<Long, Snapshot> snapshots = new TreeMap<>();
  private long intervalMs;
  private int size;

  /** An {@link Event}, or one of the following records. */
  record Entry(long atMs, Object what, int size) {}

  /** The cluster has no pending actions. */
  record Idle() {}

  /** The cluster has decided to fence a node. */
  record Fencing(String node) {}

  /** The CIB, which shares most of its content with the live one, and the active policies. */
  private record Snapshot(Element cib, List<PolicySource> policies) {}

  /** Adds the next page of the leader's recording. */
  public synchronized void take(Reply.Recorded page) {
    for (Recording line : page.lines()) {
      if (line instanceof Recording.SegmentBegun segment) {
        // The previous leader's last change may not have been recorded.
        add(
            segment.atMs(),
            new Event.ConfigurationChanged(segment.cib().child("configuration").copy(), "", ""));
      } else if (line instanceof Recording.StepTaken step) {
        step.events().stream()
            .filter(IncidentJournal::isRelevant)
            .forEach(event -> add(step.atMs(), event));
        step.decisions().stream()
            .flatMap(decision -> GraphXml.read(decision.graph()).actions().stream())
            .filter(
                action ->
                    action.is(Task.STONITH) && !"on".equals(action.meta().get("stonith_action")))
            .forEach(action -> add(step.atMs(), new Fencing(action.node())));
      }
    }
    if (page.settled() && !entries.isEmpty() && !(entries.getLast().what() instanceof Idle)) {
      entries.add(new Entry(entries.getLast().atMs(), new Idle(), 0));
    }
    while (size > MAX_SIZE) {
      snapshots.pollFirstEntry();
      dropUnusableEntries();
    }
  }

  private static boolean isRelevant(Event event) {
    if (event instanceof Event.OperationFinished end) {
      OperationResult result = end.result();
      return result.status() != ExecutionStatus.CANCELLED
          && !result.wasUndelivered()
          && !result.wasOnlyScheduled()
          && (!end.request().is(Task.MONITOR) || IncidentScenario.hasFailed(end));
    }
    return !(event instanceof Event.TimerFired)
        && !(event instanceof Event.AttributeChanged change && change.forAgents());
  }

  private void add(long atMs, Object what) {
    int elements =
        what instanceof Event.ConfigurationChanged change ? change.configuration().size() : 0;
    entries.add(new Entry(atMs, what, EVENT_SIZE + elements));
    size += EVENT_SIZE + elements;
    intervalMs =
        Math.min(
            intervalMs,
            what instanceof Event.AttributeChanged
                ? IDLE_SNAPSHOT_INTERVAL_MS
                : SNAPSHOT_INTERVAL_MS);
  }

  private void dropUnusableEntries() {
    while (!entries.isEmpty() && snapshots.lowerKey(entries.getFirst().atMs()) == null) {
      size -= entries.remove().size();
    }
  }

  synchronized boolean needsSnapshot(long nowMs) {
    return snapshots.isEmpty() || Math.abs(nowMs - snapshots.lastKey()) >= intervalMs;
  }

  /** Adds the state of the idle cluster, and forgets what no open or future incident needs. */
  public synchronized void snapshot(
      long atMs, Element cib, List<PolicySource> policies, List<Incident> open) {
    Set<Long> needed = new HashSet<>();
    open.forEach(incident -> needed.add(snapshots.floorKey(causeMs(incident))));
    // A change becomes an incident only after its outage has lasted for a while.
    long recentMs = atMs - 2 * Incident.QUIET_MS;
    needed.add(snapshots.floorKey(recentMs));
    snapshots.keySet().removeIf(ms -> ms > atMs || (ms < recentMs && !needed.contains(ms)));
    snapshots.put(atMs, new Snapshot(cib.copy(), policies));
    dropUnusableEntries();
    intervalMs = Long.MAX_VALUE;
  }

  private static long causeMs(Incident incident) {
    return Instant.parse(incident.id()).toEpochMilli();
  }

  /** Returns the scenario of an incident; empty if the state before it is not known. */
  public synchronized Optional<IncidentExport> export(Incident incident) throws IOException {
    Map.Entry<Long, Snapshot> before = snapshots.floorEntry(causeMs(incident));
    if (before == null) {
      return Optional.empty();
    }
    List<Entry> during =
        entries.stream()
            .dropWhile(entry -> entry.atMs() <= before.getKey())
            .takeWhile(entry -> !(entry.what() instanceof Idle) || entry.atMs() < incident.toMs())
            .toList();
    try {
      Element cib = before.getValue().cib().copy();
      ExportedFiles files =
          new ExportedFiles(cib, before.getKey(), before.getValue().policies(), during);
      return Optional.of(new IncidentScenario(files, before.getKey()).export(incident, during));
    } catch (RuntimeException e) {
      throw new IOException("cannot export incident " + incident.id() + ": " + e, e);
    }
  }
}
