package io.rulemaker.scenarios.replay;

import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.report.Cause;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.model.Problem;
import io.rulemaker.scheduler.policy.DisabledPolicy;
import io.rulemaker.scheduler.policy.PolicyRecord;
import io.rulemaker.simulator.ActualState;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.Watcher;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/** Records what the simulated cluster does during a replay, and reports it to the listener. */
final class ReplayWatcher implements Watcher {
  private final ReplayedCluster cluster;
  private final StepLog log;
  private final Interruptions interruptions;
  private final ReplayListener listener;
  private final LongSupplier timeMs;
  private final Set<String> connected = new TreeSet<>();
  private final Set<DisabledPolicy> disabledPolicies = new LinkedHashSet<>();
  private int drainedPolicies;
  private final Set<String> policyProblems = new LinkedHashSet<>();
  private final Set<Problem> configurationErrors = new LinkedHashSet<>();

  /** The members that each running node last saw. */
  private final Map<String, List<String>> views = new TreeMap<>();

  /** The input of each leader's latest decision. */
  private final Map<String, ClusterSnapshot> inputs = new HashMap<>();

  private List<String> isolated = List.of();
  private List<Cause> reasons = List.of();
  private int decisions;
  private int actions;

  /** Creates a watcher whose clock returns the time since the start of the replay. */
  ReplayWatcher(
      ReplayedCluster cluster,
      StepLog log,
      Interruptions interruptions,
      ReplayListener listener,
      LongSupplier timeMs) {
    this.cluster = cluster;
    this.log = log;
    this.interruptions = interruptions;
    this.listener = listener;
    this.timeMs = timeMs;
  }

  /**
   * Marks nodes as members from the start, because a join would make the state of their services
   * unknown.
   */
  void resumes(List<String> nodes) {
    connected.addAll(nodes);
  }

  int decisions() {
    return decisions;
  }

  /** Returns the number of completed actions, excluding monitors. */
  int actions() {
    return actions;
  }

  List<DisabledPolicy> disabledPolicies() {
    return List.copyOf(disabledPolicies);
  }

  /** Returns the policies that were disabled since the previous call. */
  List<DisabledPolicy> drainDisabledPolicies() {
    List<DisabledPolicy> added = disabledPolicies.stream().skip(drainedPolicies).toList();
    drainedPolicies = disabledPolicies.size();
    return added;
  }

  List<String> policyProblems() {
    return List.copyOf(policyProblems);
  }

  List<Problem> configurationErrors() {
    return List.copyOf(configurationErrors);
  }

  @Override
  public void stepped(String node, MemberInput input) {
    if (input instanceof MemberInput.Decided answer) {
      listener.deciding(decisions + 1, inputs.get(node));
      reasons = cluster.reasonsOf(answer.decision());
      policyProblems.addAll(ReplayResult.policyProblemsOf(answer.decision()));
      answer.decision().problems().stream()
          .filter(each -> each.severity() == Problem.Severity.ERROR && !each.isCausedByPolicy())
          .forEach(configurationErrors::add);
    } else if (input instanceof MemberInput.ViewChanged viewed) {
      viewed(node, viewed.view().members());
      views.put(node, viewed.view().members());
      reportIsolation();
    } else if (input instanceof MemberInput.LocalEvent happened) {
      listener.onMessage(timeMs.getAsLong(), happened.event());
      if (happened.event() instanceof Event.OperationFinished end
          && end.result().status() != ExecutionStatus.CANCELLED) {
        acted(log.add(end));
      } else if (happened.event() instanceof Event.FencingFinished end && !isLeftToTarget(end)) {
        acted(log.add(end));
      }
    }
  }

  /** Returns whether a node only declined an unfencing that the target will perform itself. */
  private boolean isLeftToTarget(Event.FencingFinished end) {
    String target = end.request().target();
    return end.request().unfences()
        && !end.result().remaining().isEmpty()
        && cluster.up().contains(target)
        && cluster.virtual().machine(target).votes();
  }

  /**
   * Handles a new membership view by reporting joined and lost members to the listener. An isolated
   * member that is still running is not reported as lost.
   */
  private void viewed(String node, List<String> members) {
    List<String> lost =
        connected.stream()
            .filter(other -> !members.contains(other) && !cluster.up().contains(other))
            .toList();
    if (!lost.isEmpty()) {
      connected.removeAll(lost);
      listener.onMessage(
          timeMs.getAsLong(), new Event.MembershipChanged(node, List.of(), lost, List.of(), true));
    }
    List<String> joined =
        members.stream().filter(cluster.up()::contains).filter(connected::add).toList();
    if (!joined.isEmpty()) {
      listener.onMessage(
          timeMs.getAsLong(),
          new Event.MembershipChanged(node, joined, List.of(), List.of(), true));
    }
  }

  @Override
  public void poweredOff(String node) {
    views.remove(node);
    reportIsolation();
  }

  @Override
  public void diskChanged(String node, String problem) {
    listener.note(
        timeMs.getAsLong(),
        problem == null
            ? "The data directory of %s is writable again".formatted(node)
            : "WARNING: The data directory of %s is not writable (%s)".formatted(node, problem));
  }

  private void reportIsolation() {
    List<String> now =
        views.keySet().stream()
            .filter(node -> cluster.virtual().network().isCut())
            .filter(node -> 2 * views.get(node).size() <= views.size())
            .toList();
    if (!now.equals(isolated)) {
      isolated = now;
      listener.isolated(timeMs.getAsLong(), now);
    }
  }

  @Override
  public void ordered(String instance, Effect.PerformOperation action) {
    if (action.request().recurring() && action.request().startDelayMs() > 0) {
      cluster.virtual().actualState().scheduled(action.request());
    }
  }

  @Override
  public void wanted(String node, MemberOutput output) {
    if (output instanceof MemberOutput.Decide request) {
      inputs.put(node, request.snapshot());
      disabledPolicies.addAll(PolicyRecord.of(request.snapshot().cib()).disabled());
    }
  }

  @Override
  public void fencing(SimulatedService service, Effect.FenceNode request) {
    listener.onMessage(timeMs.getAsLong(), request);
    began(StepLog.task(request.request()), "", request.request().target());
  }

  @Override
  public void called(String node, OperationRequest request) {
    began(StepLog.task(request), request.resource(), node);
  }

  private void began(String task, String resource, String node) {
    log.began(task, resource, node);
    interruptions.began(task, resource, node);
  }

  @Override
  public void onEffect(SimulatedService service, Effect effect) {
    listener.onMessage(timeMs.getAsLong(), effect);
    if (effect instanceof Effect.Decided decided) {
      decisions++;
      log.decided(decided, reasons);
      listener.decided(timeMs.getAsLong(), partition(service.node()), decided, reasons);
    } else if (effect instanceof Effect.TransitionEnded end) {
      listener.ended(timeMs.getAsLong(), end);
    } else if (effect instanceof Effect.Note note) {
      listener.note(timeMs.getAsLong(), note.text());
    }
  }

  /**
   * Names the partition of a leader while the network is cut, because each makes its own decisions.
   */
  private String partition(String leader) {
    List<String> members = views.getOrDefault(leader, List.of(leader));
    return cluster.virtual().network().isCut()
        ? "partition %s (leader %s)".formatted(String.join(", ", new TreeSet<>(members)), leader)
        : "";
  }

  @Override
  public void left(String node, MemberOutput.Leave leave) {
    connected.remove(node);
    ActualState actual = cluster.virtual().actualState();
    for (String service : actual.servicesOn(node)) {
      if (!leave.clean() || !cluster.mayLeaveRunning(node, service)) {
        actual.violated(node + " left the cluster while " + service + " was still running on it");
      }
    }
  }

  private void acted(CompletedAction action) {
    actions += action.task().equals("monitor") ? 0 : 1;
    listener.acted(timeMs.getAsLong(), action);
  }
}
