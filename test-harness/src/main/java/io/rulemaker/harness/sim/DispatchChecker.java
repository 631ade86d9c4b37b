package io.rulemaker.harness.sim;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks that a leader sends no action before what must precede it. */
final class DispatchChecker implements Watcher {
  private final VirtualCluster cluster;

  /** The executors that have registered with a leader, each with its term. */
  private final Set<List<Object>> registrations = new HashSet<>();

  /** The probes and stops that were dispatched and have no result yet. */
  private final List<Effect.PerformOperation> inFlight = new ArrayList<>();

  /** The deletions of histories that were dispatched. */
  private final List<Effect.PerformOperation> deletions = new ArrayList<>();

  /** The starts and stops that members have accepted and not finished. */
  private final Map<Effect.PerformOperation, SimulatedService> unfinished = new LinkedHashMap<>();

  /** The number of the last decision of each leader. */
  private final Map<SimulatedService, Long> decisions = new HashMap<>();

  DispatchChecker(VirtualCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public void stepped(String node, MemberInput input) {
    if (input instanceof MemberInput.MessageReceived received
        && received.message() instanceof MemberMessage.RegisterExecutor registration) {
      registrations.add(List.of(received.sender(), registration.term()));
    } else if (input instanceof MemberInput.LocalEvent local
        && local.event() instanceof Event.OperationFinished end) {
      inFlight.removeIf(each -> each.key().equals(end.key()));
      unfinished.keySet().removeIf(each -> each.key().equals(end.key()));
    }
  }

  @Override
  public void onEffect(SimulatedService service, Effect effect) {
    if (effect instanceof Effect.Decided decided) {
      decisions.put(service, decided.transition());
    }
  }

  @Override
  public void ordered(String instance, Effect.PerformOperation action) {
    if (instance == null && changesState(action)) {
      unfinished.put(action, cluster.machine(action.node()).service());
    }
  }

  private static boolean changesState(Effect.PerformOperation action) {
    return action.request().type().isActivating()
        || action.request().is(Task.STOP)
        || action.request().is(Task.DEMOTE);
  }

  @Override
  public void sent(SimulatedService leader, Message message) {
    if (!(message instanceof Effect.PerformOperation action) || !leader.leads()) {
      return;
    }
    if (!cluster.machine(action.node()).votes()
        && !registrations.contains(List.of(action.node(), action.term()))) {
      throw violation(leader, action, "that executor had registered");
    }
    checkOrdering(leader, action);
    if (action.key().transition() == decisions.getOrDefault(leader, -1L)
        && !action.request().is(Task.NOTIFY)) {
      checkEarlierDecisions(leader, action);
    }
  }

  /** Checks the orderings that the controller adds to those of the scheduler. */
  private void checkOrdering(SimulatedService leader, Effect.PerformOperation action) {
    OperationRequest request = action.request();
    // A member whose disk was wiped can lead again in a term that no other member has seen.
    Predicate<Effect.PerformOperation> related =
        other ->
            other.key().controller().equals(action.key().controller())
                && other.term() == action.term()
                && other.key().transition() == action.key().transition()
                && isSameResource(other, action);
    if (request.probes() || request.is(Task.STOP)) {
      inFlight.add(action);
    } else if (request.is(Task.PROMOTE)
        && inFlight.stream().filter(related).anyMatch(other -> other.request().probes())) {
      throw violation(leader, action, "the probes of its transition had finished");
    } else if (request.is(Task.DELETE)) {
      deletions.add(action);
    }
    Predicate<Effect.PerformOperation> here =
        related.and(other -> other.node().equals(action.node()));
    Optional<Effect.PerformOperation> deletion = deletions.stream().filter(here).findFirst();
    if (deletion.isPresent()
        && inFlight.stream().filter(here).anyMatch(other -> other.request().is(Task.STOP))) {
      throw violation(leader, deletion.get(), "the resource had stopped");
    }
  }

  /** Checks that no action overtakes a running one on which it depends. */
  private void checkEarlierDecisions(SimulatedService leader, Effect.PerformOperation action) {
    unfinished.forEach(
        (earlier, service) -> {
          if ((earlier.term() < action.term()
                  || earlier.key().transition() < action.key().transition())
              && service.alive()
              && leader.lastInput() != null
              && isPending(leader.lastInput().cib(), earlier)
              && dependsOn(leader.lastInput().cib(), action, earlier)) {
            throw violation(
                leader, action, earlier.request().key() + " of an earlier decision had finished");
          }
        });
  }

  /** A cleanup makes the next leader forget an action, so only those in the status count. */
  private static boolean isPending(Element cib, Effect.PerformOperation action) {
    NodeState state = NodeState.of(cib, action.node());
    return state.hasJoined()
        && state
            .operations(action.request().resource())
            .anyMatch(
                entry -> entry.isPending() && entry.keyText().equals(action.key().toString()));
  }

  /** Reads the direct dependencies from the configuration, independently of the scheduler. */
  private static boolean dependsOn(
      Element cib, Effect.PerformOperation action, Effect.PerformOperation earlier) {
    boolean sameNode = earlier.node().equals(action.node());
    if (!sameNode && Stream.of(action, earlier).anyMatch(each -> isCloned(cib, each.request()))) {
      return false;
    }
    if (isSameResource(action, earlier)) {
      return sameNode || changesState(action);
    }
    List<String> both = List.of(action.request().resource(), earlier.request().resource());
    return changesState(action)
        && cib.child("configuration").findAll(any -> true).stream()
            .anyMatch(each -> related(each).containsAll(both));
  }

  /** The stop of a surplus instance has no meta-attributes of its clone. */
  private static boolean isCloned(Element cib, OperationRequest request) {
    return request.meta().containsKey("clone_max")
        || cib.child("configuration").descendants("clone").stream()
            .flatMap(clone -> clone.descendants("primitive").stream())
            .anyMatch(
                each -> each.id().equals(InstanceIds.stripInstanceNumber(request.resource())));
  }

  private static List<String> related(Element element) {
    if (element.is("group")) {
      return element.children("primitive").stream().map(Element::id).toList();
    }
    return Stream.of("first", "then", "rsc", "with-rsc")
        .map(name -> element.get(name, ""))
        .toList();
  }

  private static boolean isSameResource(
      Effect.PerformOperation one, Effect.PerformOperation other) {
    return one.request().resource().equals(other.request().resource());
  }

  private static InvariantViolation violation(
      SimulatedService leader, Effect.PerformOperation action, String event) {
    return new InvariantViolation(
        "%s dispatched %s to %s before %s"
            .formatted(leader.instance(), action.request().key(), action.node(), event));
  }
}
