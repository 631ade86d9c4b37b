package io.rulemaker.analysis.history;

import io.rulemaker.analysis.history.Observation.State;
import io.rulemaker.analysis.history.ServiceStates.Instance;
import io.rulemaker.analysis.history.ServiceTracker.Cause;
import io.rulemaker.analysis.survive.ServiceLocations;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ChangedResources;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitText;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Redactor;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.Incident.Interruption;
import io.rulemaker.controller.report.RecentCauses;
import io.rulemaker.controller.report.RecentCauses.Explained;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.controller.report.Timeline.Code;
import io.rulemaker.controller.report.Timeline.ExecutedAction;
import io.rulemaker.controller.report.Timeline.Kind;
import io.rulemaker.controller.report.Timeline.RunPeriod;
import io.rulemaker.controller.report.Timeline.TimelineEvent;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.config.ExecutorNodes;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.transition.GraphXml;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Builds a timeline from controller messages. The messages may have gaps, for example between two
 * leaders; the state of services during a gap is unknown. Not thread-safe.
 */
public final class TimelineBuilder {
  private static final int OUTPUT_LINES = 10;
  private static final int OUTPUT_LINE_LENGTH = 200;

  /** How often a live recording should be polled and confirmed, in ms. */
  public static final long POLL_INTERVAL_MS = 1_000;

  private static final String BROKER_OUTAGE = "the Kafka brokers were unavailable to this member";

  /** What every member concludes during a broker outage, although it is not true of the cluster. */
  private static final Set<Code> EFFECTS_OF_ISOLATION = Set.of(Code.NODE_LOST, Code.LEADER_ELECTED);

  private final List<TimelineEvent> events = new ArrayList<>();
  private final List<ExecutedAction> actions = new ArrayList<>();
  private final PolicyEvents policyEvents = new PolicyEvents();
  private final ServiceStates states = new ServiceStates();
  private final ServiceTracker services = new ServiceTracker(states);
  private final Map<String, Long> fencingStartsMs = new LinkedHashMap<>();

  /** The last contact with each absent node that was lost early, because it was off. */
  private final Map<String, Long> offSinceMs = new HashMap<>();

  private Element configuration;
  private RecentCauses explained = RecentCauses.NONE;
  private int explainedEvents;
  private long fromMs = -1;
  private long toMs;
  private long term = -1;

  /**
   * The numbers of the leader's latest transition, and of its latest one before a node was lost.
   */
  private long transition;

  private long transitionAtLoss;

  private boolean quorate = true;
  private volatile long detectionMs;

  /** The time up to which no message has been missed; -1 unless the recording is live. */
  private long confirmedMs = -1;

  private volatile boolean isolated;
  private volatile boolean brokerOutageUnrecorded;

  /** Creates an empty timeline. {@code detectionMs} is the time needed to detect a node failure. */
  public TimelineBuilder(long detectionMs) {
    this.detectionMs = detectionMs;
  }

  /** Resumes from a saved timeline, which must be complete until its end. */
  public void resume(Timeline saved) {
    extendTo(saved.fromMs());
    extendTo(saved.toMs());
    confirmedMs = saved.toMs();
    events.addAll(saved.events());
    quorate = hasQuorum(events);
    actions.addAll(saved.actions());
    saved.runPeriods().forEach(states::restore);
  }

  /** Records that the leader took no further step before the given time. */
  public void confirm(long atMs) {
    confirmedMs = atMs;
  }

  /** Returns the time up to which the timeline is known to be complete. */
  public long completeMs() {
    return confirmedMs < 0 ? toMs : confirmedMs;
  }

  /** Returns when the leader last heard from a node whose loss or restart it reports now. */
  private long lastContactMs(long atMs) {
    return Math.min(atMs - detectionMs, completeMs());
  }

  /**
   * Adds the next line of a recording and returns the resulting events that are worth announcing.
   */
  public List<TimelineEvent> take(Recording line) {
    int before = events.size();
    recordBrokerOutage(line);
    events.addAll(policyEvents.take(line));
    if (line instanceof Recording.SegmentBegun beginning) {
      begin(beginning);
    } else if (line instanceof Recording.StepTaken step) {
      step.events().forEach(event -> take(step.atMs(), event));
      for (Recording.Decided decision : step.decisions()) {
        decided(step.atMs(), decision.transition(), decision.causes(), decision.summary());
        GraphXml.read(decision.graph()).actions().stream()
            .filter(action -> action.is(Task.STONITH))
            .forEach(action -> fencingStartsMs.putIfAbsent(action.node(), step.atMs()));
      }
    }
    return events.subList(before, events.size()).stream()
        .filter(each -> !isolated || !EFFECTS_OF_ISOLATION.contains(each.code()))
        .toList();
  }

  /**
   * Sets whether the recording member is isolated from the Kafka brokers. Unlike the other methods,
   * this one may be called on any thread.
   */
  public void setIsolated(boolean now) {
    if (now != isolated) {
      isolated = now;
      brokerOutageUnrecorded = true;
    }
  }

  /** Adds a broker outage just before its consequences, so that it is the cause of the incident. */
  private void recordBrokerOutage(Recording line) {
    if (brokerOutageUnrecorded && fromMs >= 0) {
      long atMs =
          line instanceof Recording.SegmentBegun segment
              ? segment.atMs()
              : ((Recording.StepTaken) line).atMs();
      events.add(new TimelineEvent(atMs, Kind.FAILURE, "", BROKER_OUTAGE, List.of()));
    }
    brokerOutageUnrecorded = false;
  }

  /** Adds a controller's input event or output effect to the timeline. */
  public void take(long atMs, Message message) {
    if (message instanceof Event event) {
      take(atMs, event);
    } else if (message instanceof Effect.Decided decision) {
      decided(atMs, decision.transition(), decision.causes(), decision.summary());
    } else if (message instanceof Effect.FenceNode fenceRequest) {
      fencingStartsMs.putIfAbsent(fenceRequest.request().target(), atMs);
    } else if (message instanceof Effect.Note note) {
      addClusterEvent(atMs, note.text());
    }
  }

  /** Starts a recording segment, and fills the gap before it from the operation histories. */
  private void begin(Recording.SegmentBegun beginning) {
    long atMs = beginning.atMs();
    long gapMs = Math.min(atMs, completeMs());
    boolean current = isAfterFirstStep(beginning);
    extendTo(atMs);
    if (term != beginning.controller().term()) {
      term = beginning.controller().term();
      transitionAtLoss = 0;
      String leader = beginning.controller().node();
      String text = leader + (current ? " is the leader" : " became the leader");
      addEvent(atMs, Kind.NEWS, Code.LEADER_ELECTED, "", text);
    }
    transition = beginning.transitions();
    if (current) {
      // The leader managed the services during the gap, so it may have moved or recovered them.
      states.missedStepsSince(gapMs);
    }
    services.unobserved(gapMs, atMs, beginning.holders());
    configured(atMs, beginning.cib().child("configuration"));
    // A new leader's CIB has states only for absent members; the others join in its first step.
    for (NodeState state : NodeState.all(beginning.cib())) {
      if (state.isExecutor()) {
        services.addExecutor(state.name());
      }
      if (current && state.hasJoined() && !state.isExpectedDown()) {
        services.restore(state, atMs);
      }
    }
    boolean hasQuorum = Booleans.isTrue(beginning.cib().get("have-quorum"));
    services.quorum(atMs, hasQuorum);
    if (current) {
      recordQuorum(atMs, hasQuorum);
      services.detectOutages(atMs);
    }
  }

  /** Returns whether a checkpoint includes the leader's first step, even if its decision failed. */
  private static boolean isAfterFirstStep(Recording.SegmentBegun beginning) {
    String leader = beginning.controller().node();
    return beginning.transitions() > 0
        || !beginning.causes().isEmpty()
        || NodeState.of(beginning.cib(), leader).hasJoined();
  }

  /** Records which services should run from now on, so that a requested stop is not an outage. */
  private void configured(long atMs, Element configuration) {
    this.configuration = configuration.copy();
    Element cib = new Element("cib");
    // The connection to an executor is not a service.
    cib.add(configuration.copy())
        .children("resources")
        .forEach(resources -> resources.removeChildren(ExecutorNodes::isConnection));
    cib.add(new Element("status"));
    ClusterSnapshot snapshot = new ClusterSnapshot(cib, atMs / 1000);
    Cluster cluster = new Scheduler(PolicySet.builtIn()).observe(snapshot);
    services.configure(cluster);
    states.require(atMs, ServiceLocations.wanted(cluster), ServiceLocations.enabled(cluster));
  }

  /** Returns whether the cluster has quorum after the given events. */
  static boolean hasQuorum(List<TimelineEvent> events) {
    List<Code> codes = events.stream().map(TimelineEvent::code).toList();
    return codes.lastIndexOf(Code.QUORUM_LOST) <= codes.lastIndexOf(Code.QUORUM_REGAINED);
  }

  private void recordQuorum(long atMs, boolean now) {
    if (now != quorate) {
      quorate = now;
      addQuorumEvent(atMs);
    }
  }

  private void addQuorumEvent(long atMs) {
    Code code = quorate ? Code.QUORUM_REGAINED : Code.QUORUM_LOST;
    addEvent(atMs, Kind.NEWS, code, "", Event.MembershipChanged.quorumText(quorate));
  }

  /**
   * Records that exactly the given services are running at {@code atMs}. {@code places} maps each
   * service, or each instance of a unique clone, to its nodes.
   */
  public void runs(long atMs, Map<String, Set<String>> places) {
    extendTo(atMs);
    states.activeOn(node -> true).forEach(instance -> states.stopped(instance, atMs, atMs));
    services.detectOutages(atMs);
    places.forEach(
        (resource, nodes) -> {
          String service = resource.replaceFirst(":\\d+(?= |$)", ""); // A role may follow the ID.
          nodes.forEach(
              node ->
                  states.running(
                      new Instance(service, resource, node), atMs, /* monitored= */ true));
        });
  }

  private void take(long atMs, Event event) {
    extendTo(atMs);
    if (event instanceof Event.MembershipChanged change) {
      membershipChanged(atMs, change);
    } else if (event instanceof Event.ConfigurationChanged change) {
      if (configuration == null
          || !ChangedResources.of(configuration, change.configuration()).onlyParametersDiffer()) {
        configured(atMs, change.configuration());
      }
      services.detectOutages(atMs);
    } else if (event instanceof Event.OperationFinished end) {
      operation(atMs, end.key().transition(), end.request(), end.result());
    } else if (event instanceof Event.FencingFinished end) {
      fencingFinished(atMs, end);
    } else if (event instanceof Event.HoldersChanged change) {
      services.holdersReported(change.holders(), atMs);
    }
  }

  private void membershipChanged(long atMs, Event.MembershipChanged change) {
    long contactMs = lastContactMs(atMs);
    change.joined().forEach(offSinceMs::remove);
    change.silencesMs().forEach((node, ms) -> offSinceMs.put(node, atMs - ms));
    change.executors().forEach(services::addExecutor);
    change.awaited().forEach(services::awaited);
    for (String node : change.lost()) {
      addEvent(atMs, Kind.FAILURE, Code.NODE_LOST, node, node + " was lost");
      services.absent(node, Cause.LOST, offSinceMs.getOrDefault(node, contactMs), atMs);
      transitionAtLoss = transition;
    }
    for (String node : change.joined()) {
      addEvent(atMs, Kind.NEWS, Code.NODE_JOINED, node, node + " joined");
      services.joined(node, change.holders(), contactMs, atMs);
    }
    for (String node : change.left()) {
      addEvent(atMs, Kind.NEWS, Code.NODE_LEFT, node, node + " left");
      services.absent(node, Cause.LEFT, contactMs, atMs);
    }
    services.holdersChanged(
        node -> change.joined().contains(node) || change.left().contains(node),
        change.holders(),
        atMs);
    change.histories().forEach(history -> services.restore(new NodeState(history), atMs));
    services.quorum(contactMs, change.quorate());
    if (!change.quorate() && !change.lost().isEmpty()) {
      services.lostWithoutQuorum(change.lost(), atMs);
    }
    recordQuorum(atMs, change.quorate());
    services.detectOutages(atMs);
  }

  private void fencingFinished(long atMs, Event.FencingFinished end) {
    String node = end.request().target();
    String reason = end.result().detail();
    boolean unfences = end.request().unfences();
    long beganMs = Objects.requireNonNullElse(fencingStartsMs.remove(node), atMs);
    String ended = end.result().wasCanceled() ? "canceled: " : "failed: ";
    String failure = end.result().succeeded() ? "" : ended + reason;
    actions.add(
        new ExecutedAction(beganMs, atMs, node, "", unfences ? "unfence" : "fence", failure));
    if (!unfences) {
      String success = "succeeded" + (reason.isEmpty() ? "" : " (" + reason + ")");
      String outcome = failure.isEmpty() ? success : failure;
      Code code = failure.isEmpty() ? Code.NODE_FENCED : Code.OTHER;
      addEvent(atMs, Kind.FAILURE, code, node, "fencing of " + node + " " + outcome);
    }
    if (end.confirmsTargetDown()) {
      services.absent(node, Cause.FENCED, offSinceMs.getOrDefault(node, lastContactMs(atMs)), atMs);
      services.detectOutages(atMs);
    }
  }

  private void operation(
      long atMs, long decidedIn, OperationRequest request, OperationResult result) {
    if (result.status() == ExecutionStatus.CANCELLED
        || result.wasUndelivered()
        || result.wasOnlyScheduled()) {
      return;
    }
    // A result is delayed if there is no leader or if the leader is computing a decision.
    long endedMs = result.endedMs() == 0 ? atMs : Math.min(atMs, result.endedMs());
    long beganMs = endedMs - result.execTimeMs();
    Observation seen = services.observe(request, result);
    String failure = failure(request, result);
    boolean failed;
    if (request.is(Task.MONITOR)) {
      failed =
          states.isRunning(Observation.serviceOf(request.resource(), request.node()))
              && seen.service() != State.RUNNING;
    } else if (seen.service() != null || request.is(Task.MIGRATE_TO)) {
      failed = !failure.isEmpty();
      actions.add(
          new ExecutedAction(
              beganMs, endedMs, request.node(), request.resource(), request.task(), failure));
    } else {
      return;
    }
    if (result.status() != ExecutionStatus.INVALID) {
      services.operation(request, seen, decidedIn <= transitionAtLoss, beganMs, endedMs);
    } else if (!result.wasUndelivered()) {
      services.rejected(request, atMs);
    }
    if (failed) {
      String service = InstanceIds.stripInstanceNumber(request.resource());
      String text =
          request.resource() + ": " + request.task() + " on " + request.node() + " " + failure;
      extendTo(atMs);
      Timeline.Operation op = new Timeline.Operation(request.task(), request.node());
      List<String> output = lastLines(result.output());
      events.add(
          new TimelineEvent(atMs, Kind.FAILURE, Code.OTHER, service, text, output, List.of(), op));
    }
  }

  /** Returns the end of an agent's output, which usually names the cause of a failure. */
  private static List<String> lastLines(String output) {
    List<String> lines =
        Redactor.withoutApparentPasswords(output).lines().filter(line -> !line.isBlank()).toList();
    return lines.stream()
        .skip(Math.max(0, lines.size() - OUTPUT_LINES))
        .map(line -> line.substring(0, Math.min(line.length(), OUTPUT_LINE_LENGTH)))
        .toList();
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

  private void decided(long atMs, long number, List<String> causes, List<String> summary) {
    transition = number;
    extendTo(atMs);
    if (!summary.isEmpty()) {
      List<String> lines =
          summary.stream().map(line -> line.strip().replaceAll(" +", " ")).toList();
      events.add(new TimelineEvent(atMs, Kind.DECISION, "", String.join("; ", causes), lines));
    }
  }

  /**
   * Attaches causes to their decisions. A decision without actions is not in the timeline, so its
   * outages are attached to the last failure or decision before it.
   */
  public void explain(RecentCauses recent) {
    if (recent.equals(explained) && events.size() == explainedEvents) {
      return;
    }
    explained = recent;
    explainedEvents = events.size();
    for (Explained decision : recent.decisions()) {
      boolean idle = decision.digest() == Explained.digestOf(List.of());
      for (int i = events.size() - 1; i >= 0 && !decision.causes().isEmpty(); i--) {
        TimelineEvent event = events.get(i);
        long time = event.atMs() / 1000;
        if (idle
            ? time <= decision.time() && event.kind() != Kind.NEWS
            : time == decision.time() && Explained.digestOf(event.details()) == decision.digest()) {
          events.set(i, event.with(decision.causes()));
          break;
        }
      }
    }
  }

  public void addClusterEvent(long atMs, String text) {
    addEvent(atMs, Kind.NEWS, Code.OTHER, "", text);
  }

  private void addEvent(long atMs, Kind kind, Code code, String subject, String text) {
    extendTo(atMs);
    events.add(new TimelineEvent(atMs, kind, code, subject, text, List.of(), List.of(), null));
  }

  private void extendTo(long atMs) {
    fromMs = fromMs < 0 ? atMs : Math.min(fromMs, atMs);
    toMs = Math.max(toMs, atMs);
  }

  /** Discards entries that ended before the given time. */
  public void forget(long beforeMs) {
    if (fromMs < beforeMs) {
      fromMs = beforeMs;
      explained = RecentCauses.NONE;
      events.removeIf(each -> each.atMs() < beforeMs);
      actions.removeIf(each -> each.toMs() < beforeMs);
      states.forget(beforeMs);
    }
  }

  /**
   * Discards all entries, although incidents may be in progress. Their ongoing outages continue as
   * one new incident.
   *
   * @param atMs the present, which is not before the end of the timeline
   * @param incidents the incidents as of that time, oldest first
   */
  public void split(long atMs, List<Incident> incidents) {
    forget(atMs);
    events.clear();
    actions.clear();
    List<Incident> ongoing = incidents.stream().filter(Incident::ongoing).toList();
    if (!ongoing.isEmpty()) {
      addEvent(
          atMs, Kind.FAILURE, Code.OTHER, "", "continuation of incident " + ongoing.get(0).id());
    }
    for (Incident incident : ongoing) {
      continueAt(atMs, incident.outages(), atMs);
      continueAt(atMs, incident.unknown(), Timeline.ONGOING);
    }
    if (!quorate) {
      addQuorumEvent(atMs);
    }
  }

  /** Adds an empty run period for each ongoing interruption, which makes it begin again. */
  private void continueAt(long atMs, List<Interruption> interruptions, long downMs) {
    interruptions.stream()
        .filter(Interruption::ongoing)
        .map(
            each ->
                new RunPeriod(
                    each.service(),
                    each.from(),
                    atMs,
                    atMs,
                    atMs,
                    downMs,
                    Timeline.ONGOING,
                    List.of()))
        .forEach(states::restore);
  }

  public Timeline build() {
    return new Timeline(fromMs, toMs, events, actions, states.runPeriods());
  }

  /** Builds the timeline to save for {@link #resume}, without the entries before a time. */
  public Timeline checkpoint(long neededMs) {
    return build().within(neededMs, completeMs());
  }

  /** Sets the node failure detection time, in milliseconds, for subsequent steps. */
  public void setFailureDetectionMs(long ms) {
    detectionMs = ms;
  }
}
