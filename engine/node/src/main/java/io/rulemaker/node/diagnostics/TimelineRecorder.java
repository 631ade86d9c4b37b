package io.rulemaker.node.diagnostics;

import io.rulemaker.admin.analysis.Survival;
import io.rulemaker.analysis.history.IncidentFinder;
import io.rulemaker.analysis.history.TimelineBuilder;
import io.rulemaker.cib.value.UnsupportedFormatException;
import io.rulemaker.common.thread.ThreadPriority;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.RecordingPatches;
import io.rulemaker.controller.port.Clock;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.IncidentExport;
import io.rulemaker.controller.report.Incidents;
import io.rulemaker.controller.report.RecentCauses;
import io.rulemaker.controller.report.ResilienceSummary;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.controller.report.Timeline.TimelineEvent;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.MemberClient;
import io.rulemaker.rules.PolicySource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the steps of the leader's controller: keeps the recent timeline in memory and a report of
 * each incident on disk. Every member keeps its own copy, so losing a member loses no history.
 */
public final class TimelineRecorder implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TimelineRecorder.class);
  private static final long POLL_INTERVAL_MS = TimelineBuilder.POLL_INTERVAL_MS;

  /** The pause during a transition, without which the leader would get a request for each step. */
  private static final long BUSY_POLL_INTERVAL_MS = 200;

  private static final long MIN_CHECKPOINT_INTERVAL_MS = 5_000;
  private static final long MAX_CHECKPOINT_INTERVAL_MS = 60_000;

  private static final long RESPONSE_TIMEOUT_MS = 10_000;

  private final IncidentStore store;
  private final RecordingPatches patches = new RecordingPatches();
  private final IncidentJournal journal = new IncidentJournal();
  private final Supplier<List<PolicySource>> activePolicies;
  private final MemberClient member;
  private final Supplier<RecentCauses> causes;
  private final Clock clock;
  private final Listener listener;
  private final TimelineBuilder timeline;
  private final Thread thread = ThreadPriority.computeThread(this::run, "timeline");
  private long term;
  private long lastStep;
  private volatile long checkpointMs;
  private boolean changedSinceCheckpoint;
  private volatile long contactMs;
  private volatile String newestIncidentId = "";
  private volatile long sinceMs;

  /** The incidents that have been reported but are still ongoing, by ID. */
  private final Map<String, Incident> ongoing = new ConcurrentSkipListMap<>();

  /** The final reports of the last split that could not be saved yet. */
  private final Queue<Incidents> unsaved = new ArrayDeque<>();

  /** The leader's failure analysis from when the cluster was last idle; null if it is unknown. */
  private ResilienceSummary forecasts;

  /** When the failure analysis was last found unfinished in this idle period; 0 if it was not. */
  private long askedMs;

  /**
   * Whether incidents have already been reported for the current idle period. Reset by each new
   * step or term.
   */
  private boolean idleReported;

  /** Receives recorded steps and incidents. Implementations must not block. */
  public interface Listener {
    /** Receives a step of the leader's controller, and the timeline events that it produced. */
    void onStep(long term, long step, Recording line, List<TimelineEvent> newEvents);

    /**
     * Receives an incident when it ends. An incident that is still ongoing when the cluster becomes
     * idle is also passed at that time.
     */
    void onIncident(Incident incident);
  }

  /** Creates a recorder that stores incidents in a directory; the loss detection time is in ms. */
  public TimelineRecorder(
      Path directory,
      long detectionMs,
      MemberClient member,
      Supplier<RecentCauses> causes,
      Clock clock,
      Supplier<List<PolicySource>> activePolicies,
      Listener listener) {
    this.activePolicies = activePolicies;

    this.store = new IncidentStore(directory);
    this.member = member;
    this.causes = causes;
    this.clock = clock;
    this.listener = listener;
    this.timeline = new TimelineBuilder(detectionMs);
  }

  public void start() {
    thread.start();
  }

  private void run() {
    try {
      resume();
      while (true) {
        poll();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the service is shutting down
    }
  }

  /** Reloads the timeline and the incidents that were ongoing when the service stopped. */
  void resume() {
    newestIncidentId = store.newestId();
    Timeline saved = null;
    for (Path file : store.files()) {
      try {
        Incidents stored = store.read(file);
        Incident incident = stored.incidents().get(0);
        if (incident.ongoing()) {
          ongoing.put(incident.id(), incident);
          // The oldest incident's timeline also covers the later incidents.
          saved = stored.timeline();
        }
      } catch (IOException e) {
        LOG.error(
            "Cannot read incident report '{}'; if that incident is ongoing, it is no longer"
                + " tracked: {}",
            file,
            e.getMessage());
      }
    }
    saved = store.readCheckpoint().orElse(saved);
    if (saved != null) {
      synchronized (timeline) {
        timeline.resume(saved);
      }
    }
  }

  private void checkpointIfDue() throws IOException {
    long ageMs = Math.abs(clock.nowMs() - checkpointMs);
    if (ageMs
        >= (changedSinceCheckpoint ? MIN_CHECKPOINT_INTERVAL_MS : MAX_CHECKPOINT_INTERVAL_MS)) {
      checkpointMs = clock.nowMs();
      changedSinceCheckpoint = false;
      TimelineRetention retention = retention();
      if (retention.requiresSplit()) {
        split(retention.timeline(), retention.unreported());
        retention = retention();
      }
      synchronized (timeline) {
        timeline.forget(retention.cutoffMs());
      }
      for (; !unsaved.isEmpty(); unsaved.remove()) {
        publish(unsaved.element());
      }
      checkpoint(retention);
    }
  }

  private TimelineRetention retention() {
    Timeline all;
    long completeMs;
    synchronized (timeline) {
      completeMs = timeline.completeMs();
      all = timeline.build().until(completeMs);
    }
    List<Incident> incidents = IncidentFinder.in(all);
    return new TimelineRetention(all, completeMs, incidents, unreported(incidents));
  }

  /** Ends the incidents in progress, and continues them as a new one, even if the disk is full. */
  private void split(Timeline all, List<Incident> incidents) {
    synchronized (timeline) {
      timeline.split(all.toMs(), incidents);
    }
    unsaved.clear();
    incidents.forEach(incident -> unsaved.add(reportOf(all, incident.asContinued())));
  }

  /** Saves the part of the timeline that later incident reports may need. */
  private void checkpoint(TimelineRetention retention) throws IOException {
    Timeline saved;
    synchronized (timeline) {
      saved = timeline.checkpoint(retention.neededMs());
    }
    store.saveCheckpoint(saved);
  }

  private void poll() throws InterruptedException {
    try {
      if (!(member.await(
              new Command.GetRecording(
                  term, lastStep, /* fencingOnly= */ true, /* patches= */ true),
              RESPONSE_TIMEOUT_MS)
          instanceof Reply.Recorded received)) {
        Thread.sleep(POLL_INTERVAL_MS);
        return;
      }
      Reply.Recorded page = received.with(received.lines().stream().map(patches::expand).toList());
      boolean eventful = !page.lines().stream().allMatch(TimelineRecorder::isUnreadUpdate);
      if (term != page.term() || eventful) {
        idleReported = false;
        askedMs = 0;
      }
      term = page.term();
      lastStep = page.last();
      long number = lastStep - page.lines().size();
      if (sinceMs == 0 && !page.lines().isEmpty()) {
        sinceMs = clock.nowMs();
      }
      synchronized (timeline) {
        for (Recording line : page.lines()) {
          listener.onStep(term, ++number, line, timeline.take(line));
        }
        timeline.explain(causes.get());
        if (page.completeMs() > 0) {
          timeline.confirm(page.completeMs());
        }
      }
      contactMs = clock.nowMs();
      journal.take(page);
      changedSinceCheckpoint |= eventful;
      if (page.completeMs() > 0) {
        checkpointIfDue();
      }
      if (page.lines().isEmpty() || (!eventful && page.completeMs() > 0)) {
        if (page.settled() && journal.needsSnapshot(page.completeMs())) {
          snapshot(page.completeMs());
        }
        if (page.settled()
            && !idleReported
            && Math.abs(clock.nowMs() - askedMs) >= Incident.QUIET_MS) {
          reportIncidents();
        }
        Thread.sleep(POLL_INTERVAL_MS);
      } else if (page.completeMs() > 0) {
        Thread.sleep(BUSY_POLL_INTERVAL_MS);
      }
    } catch (IOException | RuntimeException e) {
      LOG.error("Cannot record the cluster timeline; retrying in {} ms", POLL_INTERVAL_MS, e);
      Thread.sleep(POLL_INTERVAL_MS);
    }
  }

  /** Some agents update attributes all the time, which adds nothing to the timeline. */
  private static boolean isUnreadUpdate(Recording line) {
    return line instanceof Recording.StepTaken step
        && step.decisions().isEmpty()
        && step.events().stream()
            .allMatch(event -> event instanceof Event.AttributeChanged change && change.unread());
  }

  /** Keeps the state of the idle cluster, from which the next incident can be replayed. */
  private void snapshot(long leaderMs) {
    if (member.await(new Command.Query(), RESPONSE_TIMEOUT_MS) instanceof Reply.State state
        && state.settled()
        && state.cib() != null) {
      journal.snapshot(
          leaderMs + clock.nowMs() - contactMs,
          state.cib(),
          activePolicies.get(),
          retention().unreported());
    }
  }

  /** Writes the report of each incident that has had no activity for {@link Incident#QUIET_MS}. */
  private void reportIncidents() throws IOException {
    Timeline past;
    synchronized (timeline) {
      past = timeline.build();
    }
    Timeline now = past.until(clock.nowMs());
    long quietMs = clock.nowMs() - Incident.QUIET_MS;
    for (Incident incident : unreported(IncidentFinder.in(now))) {
      if ((incident.ongoing() ? past.toMs() : incident.toMs()) > quietMs) {
        return;
      }
      boolean addsRemedy = forecasts != null && !ongoing.containsKey(incident.id());
      String remedy = addsRemedy ? forecasts.remedyFor(incident.subject()) : incident.remedy();
      publish(reportOf(now, incident.withRemedy(remedy)));
    }
    if (past.toMs() <= quietMs
        && member.await(new Command.Query(), RESPONSE_TIMEOUT_MS) instanceof Reply.State state) {
      ResilienceSummary summary = Survival.summary(state);
      idleReported =
          summary != null && summary.basis().equals(ResilienceSummary.basisOf(state.cib()));
      forecasts = idleReported ? summary : null;
      askedMs = idleReported ? 0 : clock.nowMs();
    }
  }

  /** Saves the report of an incident, and announces the incident if it is new or has ended. */
  private void publish(Incidents report) throws IOException {
    store.save(report);
    Incident incident = report.incidents().get(0);
    if (!incident.ongoing() || !ongoing.containsKey(incident.id())) {
      saveExport(incident);
    }
    Incident before =
        incident.ongoing() ? ongoing.put(incident.id(), incident) : ongoing.remove(incident.id());
    if (incident.id().compareTo(newestIncidentId) > 0) {
      newestIncidentId = incident.id();
    }
    if (before == null || !incident.ongoing()) {
      listener.onIncident(incident);
      LOG.warn(
          "Incident {}: {}; run 'rulemaker incident show' for details",
          incident.id(),
          incident.account());
    }
  }

  private void saveExport(Incident incident) {
    try {
      Optional<IncidentExport> export = journal.export(incident);
      if (export.isPresent()) {
        store.saveExport(incident.id(), export.get());
      }
    } catch (IOException e) {
      LOG.warn(
          "Cannot save the scenario of incident {}; export it on another member", incident.id(), e);
    }
  }

  /** Returns the incidents whose report on disk is missing or may be outdated, oldest first. */
  private List<Incident> unreported(List<Incident> incidents) {
    List<Incident> found = new ArrayList<>();
    for (Incident incident : incidents) {
      Incident before = ongoing.get(incident.id());
      if (before != null) {
        found.add(incident.withRemedy(before.remedy()));
      } else if (incident.id().compareTo(newestIncidentId) > 0) {
        found.add(incident);
      }
    }
    return found;
  }

  /** Returns an incident with the part of the timeline that covers it and the time just before. */
  private static Incidents reportOf(Timeline all, Incident incident) {
    Timeline excerpt = all.within(incident.fromMs() - Incident.QUIET_MS, incident.toMs());
    return new Incidents(excerpt, List.of(incident));
  }

  /** Handles a request for the timeline or for incidents. */
  public Reply query(Command.GetIncidents request) {
    Timeline now;
    synchronized (timeline) {
      timeline.explain(causes.get());
      now = timeline.build().until(isStale() ? timeline.completeMs() : clock.nowMs());
    }
    List<Incident> current = unreported(IncidentFinder.in(now));
    try {
      return request.incident() == null
          ? listIncidents(now, current)
          : request.export()
              ? export(request.incident(), current)
              : findIncident(request.incident(), now, current);
    } catch (IOException e) {
      return new Reply.Refused(
          Reply.Kind.INVALID, "cannot read an incident report: " + e.getMessage());
    }
  }

  private boolean isStale() {
    return clock.nowMs() - contactMs > RESPONSE_TIMEOUT_MS;
  }

  private Reply listIncidents(Timeline now, List<Incident> current) {
    List<String> warnings = new ArrayList<>();
    Map<String, Incident> incidents = new TreeMap<>(Comparator.reverseOrder());
    for (Path file : store.files()) {
      try {
        store.read(file).incidents().forEach(each -> incidents.put(each.id(), each));
      } catch (UnsupportedFormatException e) {
        warnings.add("Skipped '" + file.getFileName() + "': " + e.getMessage() + ".");
      } catch (IOException e) {
        warnings.add("Skipped the unreadable incident report '" + file.getFileName() + "'.");
      }
    }
    if (contactMs > 0 && isStale()) {
      Instant since = Instant.ofEpochSecond(contactMs / 1000);
      warnings.add("The history is stale: no leader has responded since " + since + ".");
    }
    current.forEach(each -> incidents.put(each.id(), each));
    List<Incident> ongoingFirst =
        incidents.values().stream().sorted(Comparator.comparing(each -> !each.ongoing())).toList();
    return new Reply.Analyzed(new Incidents(now, ongoingFirst, sinceMs, warnings));
  }

  private Reply findIncident(String id, Timeline now, List<Incident> current) throws IOException {
    for (Incident incident : current) {
      if (incident.id().equals(id)) {
        return new Reply.Analyzed(reportOf(now, incident));
      }
    }
    Optional<Incidents> stored = store.find(id);
    return stored.isPresent()
        ? new Reply.Analyzed(stored.get())
        : new Reply.Refused(
            Reply.Kind.INVALID, "incident '" + id + "' not found; see 'rulemaker incident list'");
  }

  private Reply export(String id, List<Incident> current) throws IOException {
    Incident open = current.stream().filter(each -> each.id().equals(id)).findAny().orElse(null);
    Optional<IncidentExport> found = open == null ? Optional.empty() : journal.export(open);
    found = found.isPresent() ? found : store.findExport(id);
    return found.isPresent()
        ? new Reply.Analyzed(found.get())
        : new Reply.Refused(
            Reply.Kind.INVALID,
            "this member has no record of the state before incident '"
                + id
                + "'; export it on another member");
  }

  @Override
  public void close() {
    thread.interrupt();
    try {
      if (checkpointMs > 0) {
        checkpoint(retention());
      }
    } catch (IOException e) {
      LOG.warn("Cannot save the timeline in '{}': {}", store.directory(), e.getMessage());
    }
  }

  /** Records whether this node is isolated from the Kafka brokers. */
  public void setIsolated(boolean isolated) {
    timeline.setIsolated(isolated);
  }

  public void setFailureDetectionMs(long ms) {
    timeline.setFailureDetectionMs(ms);
  }
}
