package io.rulemaker.analysis.history;

import io.rulemaker.analysis.survive.ServiceLocations;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.ExitText;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.controller.report.Timeline.ExecutedAction;
import io.rulemaker.controller.report.Timeline.Kind;
import io.rulemaker.controller.report.Timeline.RunPeriod;
import io.rulemaker.controller.report.Timeline.TimelineEvent;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.transition.GraphXml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Builds a timeline from controller messages. Not thread-safe. */
public final class TimelineBuilder {
  /** The text that follows the node name in the first event of each recording segment. */
  public static final String BECAME_LEADER = " became the leader";

  static final String NO_QUORUM = "no quorum";
  private static final String QUORUM = "quorum regained";

  private volatile long detectionMs;
  private final List<TimelineEvent> timelineEvents = new ArrayList<>();
  private final List<ExecutedAction> timelineActions = new ArrayList<>();
  private final List<RunPeriod> finishedPeriods = new ArrayList<>();
  private final Map<String, RunPeriod> running = new LinkedHashMap<>();
  private final Map<String, Long> fencings = new LinkedHashMap<>();
  private long fromMs = -1;
  private long toMs;
  private boolean quorate = true;

  /** The services that should be running; null, meaning all, until a configuration is known. */
  private Set<String> wanted;

  /**
   * Creates a builder with an empty timeline.
   *
   * @param detectionMs the time it takes to detect a node failure, in milliseconds
   */
  public TimelineBuilder(long detectionMs) {
    this.detectionMs = detectionMs;
  }

  /** Resumes from a saved timeline, such as that of an ongoing incident. */
  public void resume(Timeline saved) {
    passed(saved.fromMs());
    passed(saved.toMs());
    timelineEvents.addAll(saved.events());
    quorate = hasQuorum(timelineEvents);
    timelineActions.addAll(saved.actions());
    for (RunPeriod period : saved.runPeriods()) {
      if (period.toMs() == Timeline.ONGOING) {
        running.put(key(period.service(), period.node()), period);
      } else {
        finishedPeriods.add(period);
      }
    }
  }

  /** Adds the next line of a recording and returns the resulting timeline events. */
  public List<TimelineEvent> take(Recording line) {
    int before = timelineEvents.size();
    read(line);
    return List.copyOf(timelineEvents.subList(before, timelineEvents.size()));
  }

  private void read(Recording line) {
    if (line instanceof Recording.SegmentBegun beginning) {
      begin(beginning);
    } else if (line instanceof Recording.StepTaken step) {
      step.events().forEach(event -> take(step.atMs(), event));
      for (Recording.Decided decision : step.decisions()) {
        decided(step.atMs(), decision.causes(), decision.summary());
        GraphXml.read(decision.graph()).actions().stream()
            .filter(action -> action.is(Task.STONITH))
            .forEach(action -> fencing(step.atMs(), action.node()));
      }
    }
  }

  /** Adds a message to or from a controller. */
  public void take(long atMs, Message message) {
    if (message instanceof Event event) {
      take(atMs, event);
    } else if (message instanceof Effect.Decided decision) {
      decided(atMs, decision.causes(), decision.summary());
    } else if (message instanceof Effect.FenceNode fenceRequest) {
      fencing(atMs, fenceRequest.request().target());
    } else if (message instanceof Effect.Note note) {
      addClusterEvent(atMs, note.text());
    }
  }

  /** Starts a segment from a new leader's CIB, which shows where each service is running. */
  private void begin(Recording.SegmentBegun beginning) {
    long atMs = beginning.atMs();
    passed(atMs);
    addClusterEvent(atMs, beginning.controller().node() + BECAME_LEADER);
    quorum(atMs, Booleans.isTrue(beginning.cib().get("have-quorum")));
    configured(atMs, beginning.cib().child("configuration"));
    ClusterSnapshot snapshot = new ClusterSnapshot(beginning.cib().copy(), atMs / 1000);
    runs(atMs, ServiceLocations.of(new Scheduler(PolicySet.builtIn()).observe(snapshot)));
  }

  /** Records which services should run from now on, so that a requested stop is not an outage. */
  private void configured(long atMs, Element configuration) {
    Element cib = new Element("cib");
    cib.add(configuration.copy());
    cib.add(new Element("status"));
    ClusterSnapshot snapshot = new ClusterSnapshot(cib, atMs / 1000);
    wanted = ServiceLocations.wanted(new Scheduler(PolicySet.builtIn()).observe(snapshot));
    finishedPeriods.replaceAll(
        period -> wanted.contains(period.service()) ? period : period.neededUntil(atMs));
  }

  /** Returns whether the cluster has quorum after the given events. */
  static boolean hasQuorum(List<TimelineEvent> timelineEvents) {
    return timelineEvents.stream()
        .map(TimelineEvent::text)
        .filter(text -> text.equals(NO_QUORUM) || text.equals(QUORUM))
        .reduce((first, second) -> second)
        .orElse(QUORUM)
        .equals(QUORUM);
  }

  private void quorum(long atMs, boolean now) {
    if (now != quorate) {
      quorate = now;
      addClusterEvent(atMs, now ? QUORUM : NO_QUORUM);
    }
  }

  /**
   * Replaces the set of running services as of the given time.
   *
   * @param places the nodes of each service
   */
  public void runs(long atMs, Map<String, Set<String>> places) {
    Map<String, RunPeriod> before = new LinkedHashMap<>(running);
    places.forEach(
        (service, nodes) ->
            nodes.forEach(
                node -> {
                  before.remove(key(service, node));
                  runs(atMs, service, node);
                }));
    before.values().forEach(period -> ends(atMs, period.service(), period.node()));
  }

  private void take(long atMs, Event event) {
    passed(atMs);
    if (event instanceof Event.MembershipChanged change) {
      for (String node : change.lost()) {
        happened(atMs, Kind.FAILURE, node, node + " was lost");
        closeAllPeriods(atMs - detectionMs, node);
      }
      change.joined().forEach(node -> happened(atMs, Kind.NEWS, node, node + " joined"));
      change.left().forEach(node -> happened(atMs, Kind.NEWS, node, node + " left"));
      quorum(atMs, change.quorate());
    } else if (event instanceof Event.ConfigurationChanged change) {
      configured(atMs, change.configuration());
    } else if (event instanceof Event.RemoteLost lost) {
      happened(atMs, Kind.FAILURE, lost.node(), lost.node() + " was lost");
      closeAllPeriods(atMs, lost.node());
    } else if (event instanceof Event.RemoteJoined joined) {
      happened(atMs, Kind.NEWS, joined.node(), joined.node() + " joined");
    } else if (event instanceof Event.OperationFinished end) {
      operation(atMs, end);
    } else if (event instanceof Event.FencingFinished end) {
      String node = end.request().target();
      boolean on = end.request().unfences();
      long beganMs = fencings.getOrDefault(node, atMs);
      fencings.remove(node);
      String failure = end.result().succeeded() ? "" : "failed: " + end.result().reason();
      timelineActions.add(
          new ExecutedAction(beganMs, atMs, node, "", on ? "unfence" : "fence", failure));
      if (!on) {
        happened(
            atMs,
            Kind.FAILURE,
            node,
            "fencing of " + node + " " + (failure.isEmpty() ? "succeeded" : failure));
      }
      if (end.confirmsTargetDown()) {
        closeAllPeriods(atMs, node);
      }
    }
  }

  private void operation(long atMs, Event.OperationFinished end) {
    OperationRequest request = end.request();
    OperationResult result = end.result();
    if (result.status() == ExecutionStatus.CANCELLED || result.wasUndelivered()) {
      return;
    }
    String service = ServiceLocations.name(request.resource());
    String node = request.node();
    long beganMs = atMs - result.execTimeMs();
    if (request.is(Task.MONITOR)) {
      monitored(atMs, end, service);
      return;
    }
    String failure = failure(request, result);
    switch (request.type()) {
      case START, MIGRATE_FROM -> {
        if (failure.isEmpty()) {
          recordRunningIfServing(atMs, request, service);
        }
      }
      case PROMOTE -> {
        if (failure.isEmpty()) {
          recordRunningIfServing(atMs, request, ServiceLocations.promoted(service));
        }
      }
      case DEMOTE -> ends(beganMs, ServiceLocations.promoted(service), node);
      case STOP -> {
        ends(beganMs, service, node);
        ends(beganMs, ServiceLocations.promoted(service), node);
      }
      case MIGRATE_TO -> {
        // The service keeps running until the target node takes over.
      }
      default -> {
        return; // does not affect which services run
      }
    }
    timelineActions.add(
        new ExecutedAction(beganMs, atMs, node, request.resource(), request.task(), failure));
    if (!failure.isEmpty()) {
      happened(atMs, Kind.FAILURE, service, words(request, failure));
    }
  }

  /**
   * Handles a probe or monitor result: success records the service as running, and failure ends its
   * {@code RunPeriod}.
   */
  private void monitored(long atMs, Event.OperationFinished end, String service) {
    OperationRequest request = end.request();
    int exitCode = end.result().exitCode();
    boolean runs =
        end.result().status() == ExecutionStatus.DONE
            && (exitCode == ExitCode.OK
                || exitCode == ExitCode.PROMOTED
                || exitCode == ExitCode.DEGRADED
                || exitCode == ExitCode.DEGRADED_PROMOTED);
    if (runs) {
      recordRunningIfServing(atMs, request, service);
      if (exitCode == ExitCode.PROMOTED || exitCode == ExitCode.DEGRADED_PROMOTED) {
        recordRunningIfServing(atMs, request, ServiceLocations.promoted(service));
      }
    } else if (running.containsKey(key(service, request.node()))) {
      happened(atMs, Kind.FAILURE, service, words(request, failure(request, end.result())));
      ends(atMs, service, request.node());
      ends(atMs, ServiceLocations.promoted(service), request.node());
    }
  }

  private static String words(OperationRequest request, String failure) {
    return request.resource() + ": " + request.task() + " on " + request.node() + " " + failure;
  }

  private static String failure(OperationRequest request, OperationResult result) {
    if (result.status() == ExecutionStatus.DONE
        && !request.isUnexpectedExitCode(result.exitCode())) {
      return "";
    }
    String what =
        result.status() == ExecutionStatus.TIMEOUT
            ? "timed out"
            : "returned '" + ExitText.of(result.exitCode()) + "'";
    return what + (result.exitReason().isEmpty() ? "" : " (" + result.exitReason() + ")");
  }

  private void decided(long atMs, List<String> causes, List<String> summary) {
    passed(atMs);
    if (!summary.isEmpty()) {
      List<String> lines =
          summary.stream().map(line -> line.strip().replaceAll(" +", " ")).toList();
      timelineEvents.add(
          new TimelineEvent(atMs, Kind.DECISION, "", String.join("; ", causes), lines));
    }
  }

  private void fencing(long atMs, String node) {
    fencings.putIfAbsent(node, atMs);
  }

  /** Adds a notice. */
  public void addClusterEvent(long atMs, String text) {
    happened(atMs, Kind.NEWS, "", text);
  }

  private void happened(long atMs, Kind kind, String subject, String text) {
    passed(atMs);
    timelineEvents.add(new TimelineEvent(atMs, kind, subject, text, List.of()));
  }

  private void recordRunningIfServing(long atMs, OperationRequest request, String service) {
    if (!"stonith".equals(request.agent().standard())) {
      runs(atMs, service, request.node());
    }
  }

  private void runs(long atMs, String service, String node) {
    passed(atMs);
    running.putIfAbsent(
        key(service, node), new RunPeriod(service, node, atMs, Timeline.ONGOING, Timeline.ONGOING));
  }

  private void ends(long atMs, String service, String node) {
    RunPeriod period = running.remove(key(service, node));
    if (period != null) {
      boolean needed = wanted == null || wanted.contains(service);
      finishedPeriods.add(needed ? period.until(atMs) : period.until(atMs).neededUntil(atMs));
    }
  }

  private void closeAllPeriods(long atMs, String node) {
    List.copyOf(running.values()).stream()
        .filter(period -> period.node().equals(node))
        .forEach(period -> ends(atMs, period.service(), node));
  }

  private static String key(String service, String node) {
    return service + "@" + node;
  }

  private void passed(long atMs) {
    fromMs = fromMs < 0 ? atMs : Math.min(fromMs, atMs);
    toMs = Math.max(toMs, atMs);
  }

  /** Discards entries that ended before the given time. */
  public void forget(long beforeMs) {
    if (fromMs < beforeMs) {
      fromMs = beforeMs;
      timelineEvents.removeIf(each -> each.atMs() < beforeMs);
      timelineActions.removeIf(each -> each.toMs() < beforeMs);
      finishedPeriods.removeIf(each -> each.toMs() < beforeMs);
    }
  }

  /** Returns the timeline so far. */
  public Timeline build() {
    List<RunPeriod> periods = new ArrayList<>(finishedPeriods);
    periods.addAll(running.values());
    return new Timeline(fromMs, toMs, timelineEvents, timelineActions, periods);
  }

  /** Sets the node failure detection time, in milliseconds, for subsequent steps. */
  public void setFailureDetectionMs(long ms) {
    detectionMs = ms;
  }
}
