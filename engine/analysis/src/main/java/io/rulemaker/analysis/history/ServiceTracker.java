package io.rulemaker.analysis.history;

import static io.rulemaker.analysis.history.ServiceStates.State.RUNNING;
import static io.rulemaker.analysis.history.ServiceStates.State.STOPPED;
import static io.rulemaker.controller.report.Timeline.ONGOING;

import io.rulemaker.analysis.history.ServiceStates.Instance;
import io.rulemaker.analysis.history.ServiceStates.State;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Holder;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.status.StatusDocument;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Derives {@link ServiceStates} from operation results, operation histories and node failures. */
final class ServiceTracker {
  private final ServiceStates states;

  /** For each node that is lost or down, what was last noticed about it. */
  private final Map<String, Absence> absences = new HashMap<>();

  /** The nodes without a vote. They report only to a leader that has quorum. */
  private final Set<String> executors = new HashSet<>();

  /** The instances on executors that are unknown only because the leader has no quorum. */
  private final Set<Instance> awaitingQuorum = new HashSet<>();

  /** The instances that their nodes did not stop before shutting down, such as unmanaged ones. */
  private final Set<Instance> leftRunning = new HashSet<>();

  /** When the last gap in the recording ended. */
  private long gapEndMs;

  /** The loss of a node. A node that is {@code down} is known to run nothing. */
  private record Absence(long contactMs, long noticedMs, boolean down) {}

  ServiceTracker(ServiceStates states) {
    this.states = states;
  }

  void addExecutor(String node) {
    executors.add(node);
  }

  /**
   * Records that the cluster has not been observed between the given times.
   *
   * @param holders the committed holders at the end of the gap
   */
  void unobserved(long sinceMs, long untilMs, Set<Holder> holders) {
    gapEndMs = untilMs;
    states.activeOn(node -> true).forEach(each -> states.unknown(each, sinceMs, ONGOING));
    absences.clear();
    awaitingQuorum.clear();
    leftRunning.clear();
    for (Holder holder : holders) {
      if (holder.contact() == Holder.Contact.LEFT) {
        states.activeOn(holder.node()::equals).stream()
            .filter(instance -> holds(holder, instance.service()))
            .forEach(leftRunning::add);
      }
    }
  }

  private static boolean holds(Holder holder, String service) {
    return holder.mayHold(service)
        || (holder.promoted()
            && service.equals(Observation.promotedOf(holder.resource(), holder.node()).service()));
  }

  /** Records whether the leader has quorum. If not, executors may follow another leader. */
  void quorum(long sinceMs, boolean quorate) {
    if (quorate) {
      awaitingQuorum.forEach(states::resume);
      awaitingQuorum.clear();
      return;
    }
    for (Instance instance : states.activeOn(executors::contains)) {
      if (states.isRunning(instance)) {
        states.unknown(instance, sinceMs, ONGOING);
        awaitingQuorum.add(instance);
      }
    }
  }

  /** Records that a node is unreachable. It was last heard from at {@code contactMs}. */
  void lost(String node, long contactMs, long atMs) {
    absent(node, new Absence(contactMs, atMs, false));
  }

  /** Records that a node has shut down gracefully. An instance that it did not stop is unknown. */
  void left(String node, long contactMs, long atMs) {
    for (Instance instance : states.activeOn(node::equals)) {
      if (states.isRunning(instance)) {
        leftRunning.add(instance);
      } else if (!leftRunning.contains(instance)) {
        states.stopped(instance, contactMs, atMs);
      }
    }
    lost(node, contactMs, atMs);
  }

  /** Records that a node runs nothing, because it was fenced. */
  void down(String node, long contactMs, long atMs) {
    absent(node, new Absence(contactMs, atMs, true));
  }

  private void absent(String node, Absence absence) {
    absences.put(node, absence);
    awaitingQuorum.removeIf(instance -> instance.node().equals(node));
    for (Instance instance : states.activeOn(node::equals)) {
      if (absence.down()) {
        states.stopped(instance, absence.contactMs(), absence.noticedMs());
      } else {
        states.unknown(instance, absence.contactMs(), absence.noticedMs());
      }
    }
  }

  /** Without fencing, the cluster itself treats a lost node as down. */
  void assumeLostNodesAreDown(long atMs) {
    states.activeOn(absences::containsKey).forEach(instance -> states.assumeDown(instance, atMs));
  }

  /** Records that a node went down during a gap, in which its services may have moved. */
  void shutDownUnobserved(String node, long atMs) {
    states.activeOn(node::equals).stream()
        .filter(instance -> !leftRunning.contains(instance))
        .forEach(instance -> states.gone(instance, atMs, atMs));
  }

  /** Records that a node has joined. It may have restarted before its absence was noticed. */
  void joined(String node, long contactMs) {
    absences.remove(node);
    leftRunning.removeIf(instance -> instance.node().equals(node));
    awaitingQuorum.removeIf(instance -> instance.node().equals(node));
    states.activeOn(node::equals).forEach(instance -> states.unprobed(instance, contactMs));
  }

  /**
   * Applies the operation history of a node that has joined. A history has only the last operation
   * of each resource, so it cannot show that a service was down.
   */
  void restore(String node, Element nodeState, long contactMs, long atMs) {
    joined(node, contactMs);
    for (Element history : StatusDocument.historiesOf(nodeState)) {
      if (!"stonith".equals(history.get("class"))) {
        Observation.Recorded last = Observation.ofHistory(history);
        last.state()
            .forEach(
                history.id(),
                node,
                (instance, state) -> restore(instance, state, last.sinceSeconds(), atMs));
      }
    }
  }

  private void restore(Instance instance, State state, long sinceSeconds, long atMs) {
    if (state == RUNNING) {
      states.runningSince(instance, sinceSeconds, atMs);
    } else if (state == STOPPED) {
      states.gone(instance, atMs, atMs);
    } else {
      states.unknown(instance, atMs, atMs);
    }
  }

  /** Applies the result of an operation that ran during the given period. */
  void operation(OperationRequest request, Observation seen, long fromMs, long toMs) {
    if ("stonith".equals(request.agent().standard())) {
      return;
    }
    String resource = request.resource();
    if (request.is(Task.START)) {
      starting(Observation.serviceOf(resource, request.node()), fromMs);
    } else if (request.is(Task.PROMOTE)) {
      starting(Observation.promotedOf(resource, request.node()), fromMs);
    } else if (request.is(Task.MIGRATE_FROM)) {
      Instance source =
          Observation.serviceOf(resource, request.meta().getOrDefault("migrate_source", ""));
      states.unknown(source, seen.service() == RUNNING ? toMs : fromMs, toMs);
    }
    seen.forEach(
        resource,
        request.node(),
        (instance, state) -> apply(request, instance, state, fromMs, toMs));
    // A result can arrive after the loss of its node.
    Absence absence = absences.get(request.node());
    if (absence != null && fromMs <= absence.noticedMs()) {
      absent(request.node(), absence);
    }
  }

  /**
   * Records a start, which may only add an instance to a clone. The result of a start that began
   * during a gap can arrive before the executors have reported their instances to the new leader.
   */
  private void starting(Instance instance, long atMs) {
    Predicate<String> awaited =
        node ->
            atMs < gapEndMs
                && executors.contains(node)
                && !absences.containsKey(node)
                && !node.equals(instance.node());
    states.starting(
        instance, atMs, other -> leftRunning.contains(other) || awaited.test(other.node()));
  }

  private void apply(
      OperationRequest request, Instance instance, State state, long fromMs, long toMs) {
    if (awaitingQuorum.remove(instance)) {
      states.resume(instance);
    }
    if (state == RUNNING && request.is(Task.MONITOR)) {
      states.foundRunning(instance, toMs, request.recurring());
    } else if (state == RUNNING) {
      states.running(instance, toMs, request.recurring());
    } else if (request.is(Task.MONITOR)) {
      states.monitorFailed(
          instance, state, fromMs - request.intervalMs(), toMs, request.recurring());
    } else {
      states.interrupted(instance, state, fromMs, toMs);
    }
  }
}
