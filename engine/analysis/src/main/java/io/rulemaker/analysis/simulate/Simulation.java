package io.rulemaker.analysis.simulate;

import io.rulemaker.analysis.simulate.SimulationRequest.Stage;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.controller.Planner;
import io.rulemaker.controller.status.ActionNames;
import io.rulemaker.controller.status.FailCountWriter;
import io.rulemaker.controller.status.HistoryEffects;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.SchedulerSession;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.PlacementRecorder;
import io.rulemaker.scheduler.place.ScoreListener;
import io.rulemaker.scheduler.transition.GraphAction;
import io.rulemaker.scheduler.transition.TransitionGraph;
import io.rulemaker.scheduler.transition.TransitionRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * One simulator run (SO-1): observe the cluster, apply changes, schedule, execute the transition
 * against the CIB, and observe again. Progress is reported to a {@link SimulationListener}; this
 * class prints nothing.
 */
public final class Simulation {
  private final SchedulerSession session;
  private final SimulationRequest request;
  private final List<SimulationListener> listeners;
  private final long clockSeconds;
  private Element cib;
  private boolean incrementsFailCounts;
  private boolean asLeader;

  /**
   * Creates a simulation.
   *
   * @param clockSeconds the wall clock time in epoch seconds. Simulated events get this timestamp.
   *     The scheduler also uses it, unless the request or the CIB specifies a time.
   */
  public Simulation(
      Scheduler scheduler,
      SimulationRequest request,
      SimulationListener listener,
      long clockSeconds) {
    this(new SchedulerSession(scheduler), request, List.of(listener), clockSeconds);
  }

  /**
   * Creates a simulation that reuses a scheduler session and its caches. The listeners are called
   * in order; scores go only to the first listener that requests them.
   */
  public Simulation(
      SchedulerSession session,
      SimulationRequest request,
      List<SimulationListener> listeners,
      long clockSeconds) {
    this.session = session;
    this.request = request;
    this.listeners = listeners;
    this.clockSeconds = clockSeconds;
  }

  /** Selects {@link FailCountWriter#alwaysIncrements} for injected failures, and returns this. */
  public Simulation incrementingFailCounts() {
    incrementsFailCounts = true;
    return this;
  }

  /** Makes this simulation run what a leader would, not Pacemaker's graph, and returns this. */
  public Simulation asLeader() {
    asLeader = true;
    return this;
  }

  /**
   * The result of a run.
   *
   * @param cib the final CIB, including the simulated changes
   * @param valid false if the transition deadlocked
   */
  public record Result(Element cib, boolean valid) {}

  /**
   * Runs the simulation up to the requested stage.
   *
   * @param document a CIB of any schema version; it is upgraded and modified in place
   * @throws CibException if its schema is unknown or it cannot be upgraded
   */
  public Result run(Element document) throws CibException {
    Cluster cluster = begin(document);
    listeners.forEach(listener -> listener.input(cib));
    if (request.stage() == Stage.STATUS) {
      return new Result(cib, true);
    }
    Decision decision = decide(cluster);
    if (request.stage() == Stage.SCHEDULE) {
      return new Result(cib, true);
    }
    boolean valid = applyDecision(decision);
    EffectiveTime time = effectiveTime();
    Cluster revised = observe(time);
    listeners.forEach(listener -> listener.revised(revised, time));
    return new Result(cib, valid);
  }

  /**
   * Observes a cluster and applies the requested changes. Call {@link #advance} to continue.
   *
   * @param document a CIB of any schema version; it is upgraded and modified in place
   * @throws CibException if its schema is unknown or it cannot be upgraded
   */
  public Cluster begin(Element document) throws CibException {
    open(document);
    EffectiveTime time = effectiveTime();
    Cluster cluster = observe(time);
    listeners.forEach(listener -> listener.current(cluster, time));
    return request.injections().any() ? modify(cluster) : cluster;
  }

  /**
   * Like {@link #begin(Element)}, but skips the upgrade and the initial observation.
   *
   * @param document a CIB of the latest schema version with a status section; it is modified in
   *     place
   * @param observed the cluster as observed from that CIB or an identical copy; it is not modified
   */
  public Cluster begin(Element document, Cluster observed) {
    cib = document;
    return modify(observed);
  }

  /**
   * Begins with a decision that was already made, instead of observing the cluster and deciding
   * again. Call {@link #advance} to continue.
   *
   * @param document a copy of the decision's CIB; it is upgraded and modified in place
   * @param decision a decision with its complete graph; it is not modified
   * @return the resulting cluster, or empty if there were no actions
   * @throws CibException if its schema is unknown or it cannot be upgraded
   */
  public Optional<Cluster> beginWith(Element document, Decision decision) throws CibException {
    open(document);
    return execute(decision);
  }

  private void open(Element document) throws CibException {
    cib = document;
    cib.getOrCreateChild("status");
    SchemaUpgrade.upgrade(cib, this::error);
  }

  private Cluster modify(Cluster cluster) {
    listeners.forEach(SimulationListener::modifying);
    SimulatedEvents.of(cib, cluster).ifPresent(events -> events.inject(request.injections()));
    Injections injections = request.injections();
    injections.apply(cib, cluster, failCounts(cluster), clockSeconds, this::injecting, this::error);
    EffectiveTime time = effectiveTime();
    Cluster modified = observe(time);
    listeners.forEach(listener -> listener.modificationsDone(modified, time));
    return modified;
  }

  /**
   * Schedules and executes one transition.
   *
   * @param cluster the most recently observed cluster; it cannot be reused afterwards
   * @return the resulting cluster, or empty if there were no actions
   */
  public Optional<Cluster> advance(Cluster cluster) {
    return execute(decide(cluster));
  }

  private Optional<Cluster> execute(Decision decision) {
    if (decision.graph().synapses().isEmpty()) {
      return Optional.empty();
    }
    applyDecision(decision);
    return Optional.of(observe(effectiveTime()));
  }

  private Decision decide(Cluster cluster) {
    List<ScoreListener> scores = new ArrayList<>();
    listeners.forEach(listener -> scores.add(listener.scheduling()));
    scores.removeIf(ScoreListener.NONE::equals);
    Decision decision =
        asLeader
            ? new Planner(session).decide(cluster)
            : session.decide(cluster, scores.isEmpty() ? ScoreListener.NONE : scores.get(0));
    listeners.forEach(listener -> listener.decided(decision));
    return decision;
  }

  private EffectiveTime effectiveTime() {
    return EffectiveTime.of(cib, request.time(), clockSeconds);
  }

  private Cluster observe(EffectiveTime time) {
    ClusterSnapshot snapshot = new ClusterSnapshot(cib, time.epochSeconds());
    return session.observe(snapshot, PlacementRecorder.NONE);
  }

  /** Executes a transition against the CIB. Returns false if the transition deadlocks. */
  private boolean applyDecision(Decision decision) {
    listeners.forEach(SimulationListener::executing);
    StatusDocument status = new StatusDocument(cib);
    ActionNames names = new ActionNames(ActionNames.resourceNames(decision.cluster()));
    HistoryEffects effects = new HistoryEffects(status, names, this::error);
    Optional<SimulatedEvents> events = SimulatedEvents.of(cib, decision.cluster());
    TransitionGraph graph = decision.graph();
    for (SimulationListener listener : listeners) {
      graph = listener.executable(decision, graph);
    }
    TransitionRun.Outcome outcome =
        TransitionRun.walk(
            graph,
            action -> {
              listeners.forEach(listener -> listener.executed(action, names));
              Integer exitCode =
                  action.isResourceOperation()
                      ? injectedExitCode(action, names.resource(action))
                      : null;
              events.ifPresent(history -> history.execute(action, exitCode));
              return exitCode == null
                  ? effects.apply(action, clockSeconds)
                  : fail(action, exitCode, decision.cluster(), effects);
            });
    if (outcome == TransitionRun.Outcome.COMPLETE) {
      events.ifPresent(SimulatedEvents::complete);
    }
    boolean valid = outcome != TransitionRun.Outcome.TERMINATED;
    if (!valid) {
      error("Transition failed: terminated");
      error("An invalid transition was produced");
    }
    return valid;
  }

  private boolean fail(GraphAction action, int exitCode, Cluster cluster, HistoryEffects effects) {
    String note = "Pretending action " + action.id() + " failed with rc=" + exitCode;
    listeners.forEach(listener -> listener.executionNote(note));
    failCounts(cluster)
        .count(
            effects.nodeState(action),
            action.primitive().id(),
            action.task(),
            action.intervalMs(),
            exitCode,
            clockSeconds);
    effects.apply(action, exitCode, "User-injected result", clockSeconds);
    return false;
  }

  private FailCountWriter failCounts(Cluster cluster) {
    return new FailCountWriter(
        cluster.options().startFailureIsFatal,
        incrementsFailCounts,
        (id, name, value) -> listeners.forEach(each -> each.injectingAttribute(id, name, value)));
  }

  private void injecting(Injection kind, String value) {
    listeners.forEach(listener -> listener.injecting(kind, value));
  }

  private void error(String line) {
    listeners.forEach(listener -> listener.error(line));
  }

  /**
   * Returns the exit code with which an action fails (SO-35, {@code --op-fail}), or null if it
   * succeeds. The first matching specification wins.
   *
   * @param shownName the display name of the action's resource
   */
  private Integer injectedExitCode(GraphAction action, String shownName) {
    for (String spec : request.failingOperations()) {
      if (matches(spec, shownName, action) || matches(spec, action.primitive().id(), action)) {
        try {
          return Integer.valueOf(spec.substring(spec.lastIndexOf('=') + 1).trim());
        } catch (NumberFormatException e) {
          error("Invalid failed operation '" + spec + "' (result code must be integer)");
        }
      }
    }
    return null;
  }

  private static boolean matches(String spec, String resource, GraphAction action) {
    String prefix =
        resource + "_" + action.task() + "_" + action.intervalMs() + "@" + action.node() + "=";
    return spec.toLowerCase(Locale.ROOT).startsWith(prefix.toLowerCase(Locale.ROOT));
  }
}
