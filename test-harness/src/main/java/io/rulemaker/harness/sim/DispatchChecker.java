package io.rulemaker.harness.sim;

import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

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
    if (!action.request().probes() && !action.request().is(Task.NOTIFY)) {
      checkEarlierTerms(leader, action);
    }
  }

  /** Checks the orderings that the controller adds to those of the scheduler. */
  private void checkOrdering(SimulatedService leader, Effect.PerformOperation action) {
    OperationRequest request = action.request();
    Predicate<Effect.PerformOperation> related =
        other ->
            other.term() == action.term()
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

  /** A cleanup makes the leader forget an action, so only those in its status count. */
  private void checkEarlierTerms(SimulatedService leader, Effect.PerformOperation action) {
    unfinished.forEach(
        (earlier, service) -> {
          if (earlier.term() < action.term()
              && service.alive()
              && earlier.node().equals(action.node())
              && isSameResource(earlier, action)
              && leader.lastInput() != null
              && leader.lastInput().cib().descendants("lrm_rsc_op").stream()
                  .anyMatch(
                      entry ->
                          earlier.key().toString().equals(entry.get("transition-key"))
                              && "-1".equals(entry.get("op-status")))) {
            throw violation(
                leader, action, earlier.request().key() + " of an earlier leader had finished");
          }
        });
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
