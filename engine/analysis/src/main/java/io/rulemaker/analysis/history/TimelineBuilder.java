package io.rulemaker.analysis.history;

import io.rulemaker.analysis.survive.ServiceLocations;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.ExitText;
import io.rulemaker.cib.value.InstanceIds;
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
import java.util.Objects;
import java.util.Set;

/** Builds a timeline from controller messages. Not thread-safe. */
public final class TimelineBuilder {
  /** The text that follows the node name in the event that announces a new leader. */
  public static final String BECAME_LEADER = " became the leader";

  static final String NO_QUORUM = "no quorum";
  private static final String QUORUM_REGAINED = "quorum regained";

  private volatile long detectionMs;
  private final List<TimelineEvent> events = new ArrayList<>();
  private final List<ExecutedAction> actions = new ArrayList<>();
  private final List<RunPeriod> finishedPeriods = new ArrayList<>();
  private final Map<String, RunPeriod> running = new LinkedHashMap<>();
  private final Map<String, Long> fencingStartsMs = new LinkedHashMap<>();
  private long fromMs = -1;
  private long toMs;
  private boolean quorate = true;

  /**
   * The services that should be running. Null until a configuration is known; until then, every
   * stop counts as an outage.
   */
  private Set<String> wanted;

  /** Creates an empty timeline. {@code detectionMs} is the time needed to detect a node failure. */
  public TimelineBuilder(long detectionMs) {
    this.detectionMs = detectionMs;
  }

  /** Resumes from a saved timeline, such as that of an ongoing incident. */
  public void resume(Timeline saved) {
    extendTo(saved.fromMs());
    extendTo(saved.toMs());
    events.addAll(saved.events());
    quorate = hasQuorum(events);
    actions.addAll(saved.actions());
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
    int before = events.size();
    if (line instanceof Recording.SegmentBegun beginning) {
      begin(beginning);
    } else if (line instanceof Recording.StepTaken step) {
      step.events().forEach(event -> take(step.atMs(), event));
      for (Recording.Decided decision : step.decisions()) {
        decided(step.atMs(), decision.causes(), decision.summary());
        GraphXml.read(decision.graph()).actions().stream()
            .filter(action -> action.is(Task.STONITH))
            .forEach(action -> fencingStartsMs.putIfAbsent(action.node(), step.atMs()));
      }
    }
    return List.copyOf(events.subList(before, events.size()));
  }

  /** Adds a controller's input event or output effect to the timeline. */
  public void take(long atMs, Message message) {
    if (message instanceof Event event) {
      take(atMs, event);
    } else if (message instanceof Effect.Decided decision) {
      decided(atMs, decision.causes(), decision.summary());
    } else if (message instanceof Effect.FenceNode fenceRequest) {
      fencingStartsMs.putIfAbsent(fenceRequest.request().target(), atMs);
    } else if (message instanceof Effect.Note note) {
      addClusterEvent(atMs, note.text());
    }
  }

  /** Starts a recording segment, initializing the running services from the new leader's CIB. */
  private void begin(Recording.SegmentBegun beginning) {
    long atMs = beginning.atMs();
    extendTo(atMs);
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
  static boolean hasQuorum(List<TimelineEvent> events) {
    return events.stream()
        .map(TimelineEvent::text)
        .filter(text -> text.equals(NO_QUORUM) || text.equals(QUORUM_REGAINED))
        .reduce((first, second) -> second)
        .orElse(QUORUM_REGAINED)
        .equals(QUORUM_REGAINED);
  }

  private void quorum(long atMs, boolean now) {
    if (now != quorate) {
      quorate = now;
      addClusterEvent(atMs, now ? QUORUM_REGAINED : NO_QUORUM);
    }
  }

  /**
   * Records that exactly the given services are running at {@code atMs}. {@code places} maps each
   * service to its nodes.
   */
  public void runs(long atMs, Map<String, Set<String>> places) {
    Map<String, RunPeriod> before = new LinkedHashMap<>(running);
    for (String service : places.keySet()) {
      for (String node : places.get(service)) {
        before.remove(key(service, node));
        runs(atMs, service, node);
      }
    }
    before.values().forEach(period -> closePeriod(atMs, period.service(), period.node()));
  }

  private void take(long atMs, Event event) {
    extendTo(atMs);
    if (event instanceof Event.MembershipChanged change) {
      for (String node : change.lost()) {
        addEvent(atMs, Kind.FAILURE, node, node + " was lost");
        closeAllPeriods(atMs - detectionMs, node);
      }
      change.joined().forEach(node -> addEvent(atMs, Kind.NEWS, node, node + " joined"));
      change.left().forEach(node -> addEvent(atMs, Kind.NEWS, node, node + " left"));
      quorum(atMs, change.quorate());
    } else if (event instanceof Event.ConfigurationChanged change) {
      configured(atMs, change.configuration());
    } else if (event instanceof Event.RemoteLost lost) {
      addEvent(atMs, Kind.FAILURE, lost.node(), lost.node() + " was lost");
      closeAllPeriods(atMs, lost.node());
    } else if (event instanceof Event.RemoteJoined joined) {
      addEvent(atMs, Kind.NEWS, joined.node(), joined.node() + " joined");
    } else if (event instanceof Event.OperationFinished end) {
      operation(atMs, end);
    } else if (event instanceof Event.FencingFinished end) {
      fencingFinished(atMs, end);
    }
  }

  private void fencingFinished(long atMs, Event.FencingFinished end) {
    String node = end.request().target();
    boolean unfences = end.request().unfences();
    long beganMs = Objects.requireNonNullElse(fencingStartsMs.remove(node), atMs);
    String failure = end.result().succeeded() ? "" : "failed: " + end.result().reason();
    actions.add(
        new ExecutedAction(beganMs, atMs, node, "", unfences ? "unfence" : "fence", failure));
    if (!unfences) {
      String outcome = failure.isEmpty() ? "succeeded" : failure;
      addEvent(atMs, Kind.FAILURE, node, "fencing of " + node + " " + outcome);
    }
    if (end.confirmsTargetDown()) {
      closeAllPeriods(atMs, node);
    }
  }

  private void operation(long atMs, Event.OperationFinished end) {
    OperationRequest request = end.request();
    OperationResult result = end.result();
    if (result.status() == ExecutionStatus.CANCELLED || result.wasUndelivered()) {
      return;
    }
    String service = InstanceIds.stripInstanceNumber(request.resource());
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
          recordRunningUnlessFenceDevice(atMs, request, service);
        }
      }
      case PROMOTE -> {
        if (failure.isEmpty()) {
          recordRunningUnlessFenceDevice(atMs, request, ServiceLocations.promoted(service));
        }
      }
      case DEMOTE -> closePeriod(beganMs, ServiceLocations.promoted(service), node);
      case STOP -> {
        closePeriod(beganMs, service, node);
        closePeriod(beganMs, ServiceLocations.promoted(service), node);
      }
      case MIGRATE_TO -> {} // The service keeps running until the target node takes over.
      default -> {
        return; // Other operations do not start or stop services.
      }
    }
    actions.add(
        new ExecutedAction(beganMs, atMs, node, request.resource(), request.task(), failure));
    if (!failure.isEmpty()) {
      addEvent(atMs, Kind.FAILURE, service, describeFailure(request, failure));
    }
  }

  /** Handles a probe or monitor result, which starts or ends the service's run period. */
  private void monitored(long atMs, Event.OperationFinished end, String service) {
    OperationRequest request = end.request();
    int exitCode = end.result().exitCode();
    boolean promoted = exitCode == ExitCode.PROMOTED || exitCode == ExitCode.DEGRADED_PROMOTED;
    boolean active = promoted || exitCode == ExitCode.OK || exitCode == ExitCode.DEGRADED;
    if (active && end.result().status() == ExecutionStatus.DONE) {
      recordRunningUnlessFenceDevice(atMs, request, service);
      if (promoted) {
        recordRunningUnlessFenceDevice(atMs, request, ServiceLocations.promoted(service));
      }
    } else if (running.containsKey(key(service, request.node()))) {
      addEvent(
          atMs, Kind.FAILURE, service, describeFailure(request, failure(request, end.result())));
      closePeriod(atMs, service, request.node());
      closePeriod(atMs, ServiceLocations.promoted(service), request.node());
    }
  }

  private static String describeFailure(OperationRequest request, String failure) {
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
    extendTo(atMs);
    if (!summary.isEmpty()) {
      List<String> lines =
          summary.stream().map(line -> line.strip().replaceAll(" +", " ")).toList();
      events.add(new TimelineEvent(atMs, Kind.DECISION, "", String.join("; ", causes), lines));
    }
  }

  public void addClusterEvent(long atMs, String text) {
    addEvent(atMs, Kind.NEWS, "", text);
  }

  private void addEvent(long atMs, Kind kind, String subject, String text) {
    extendTo(atMs);
    events.add(new TimelineEvent(atMs, kind, subject, text, List.of()));
  }

  private void recordRunningUnlessFenceDevice(long atMs, OperationRequest request, String service) {
    if (!"stonith".equals(request.agent().standard())) {
      runs(atMs, service, request.node());
    }
  }

  private void runs(long atMs, String service, String node) {
    extendTo(atMs);
    running.putIfAbsent(
        key(service, node), new RunPeriod(service, node, atMs, Timeline.ONGOING, Timeline.ONGOING));
  }

  private void closePeriod(long atMs, String service, String node) {
    RunPeriod period = running.remove(key(service, node));
    if (period != null) {
      boolean needed = wanted == null || wanted.contains(service);
      finishedPeriods.add(needed ? period.until(atMs) : period.until(atMs).neededUntil(atMs));
    }
  }

  private void closeAllPeriods(long atMs, String node) {
    List.copyOf(running.values()).stream()
        .filter(period -> period.node().equals(node))
        .forEach(period -> closePeriod(atMs, period.service(), node));
  }

  private static String key(String service, String node) {
    return service + "@" + node;
  }

  private void extendTo(long atMs) {
    fromMs = fromMs < 0 ? atMs : Math.min(fromMs, atMs);
    toMs = Math.max(toMs, atMs);
  }

  /** Discards entries that ended before the given time. */
  public void forget(long beforeMs) {
    if (fromMs < beforeMs) {
      fromMs = beforeMs;
      events.removeIf(each -> each.atMs() < beforeMs);
      actions.removeIf(each -> each.toMs() < beforeMs);
      finishedPeriods.removeIf(each -> each.toMs() < beforeMs);
    }
  }

  public Timeline build() {
    List<RunPeriod> periods = new ArrayList<>(finishedPeriods);
    periods.addAll(running.values());
    return new Timeline(fromMs, toMs, events, actions, periods);
  }

  /** Sets the node failure detection time, in milliseconds, for subsequent steps. */
  public void setFailureDetectionMs(long ms) {
    detectionMs = ms;
  }
}
