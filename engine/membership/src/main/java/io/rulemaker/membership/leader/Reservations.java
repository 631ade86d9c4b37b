package io.rulemaker.membership.leader;

import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event.OperationFinished;
import io.rulemaker.controller.Holdings;
import io.rulemaker.controller.port.Hold;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.registry.ExclusionGuard;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.model.Holder.Contact;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Makes the target of a live migration record the instance before it can arrive. From then on, the
 * target is an ordinary holder. A reboot erases its record, so it is made again when the target
 * rejoins.
 */
final class Reservations {
  private final MemberView view;
  private final Term term;
  private final LeaderController control;
  private final NodeRegistry registry;
  private final ExclusionGuard guard;

  /** The last reservation for each target. */
  private final Map<Holder, PerformOperation> requests = new TreeMap<>();

  /** The reservations of the current transition, each with its result once that has arrived. */
  private final Map<Holder, Optional<OperationResult>> results = new HashMap<>();

  private final List<PerformOperation> renewals = new ArrayList<>();
  private int count;

  Reservations(LeaderContext leader) {
    this.view = leader.member().view();
    this.term = leader.term();
    this.control = leader.control();
    this.registry = leader.registry();
    this.guard = registry.guard();
  }

  private static Holder targetOf(OperationRequest migration) {
    return Holder.connected(
        Objects.requireNonNullElse(migration.migrationTarget(), migration.node()),
        migration.resource());
  }

  /** Returns the action that must succeed before a {@code migrate_to} is sent. */
  PerformOperation begin(OperationRequest migration) {
    results.put(targetOf(migration), Optional.empty());
    OperationRequest arrival = control.controller().arrivalOf(migration);
    return create(targetOf(migration), arrival.agent(), arrival.parameters(), arrival.meta());
  }

  private PerformOperation create(
      Holder target, AgentId agent, Map<String, String> parameters, Map<String, String> meta) {
    var request =
        new OperationRequest(
            target.resource(),
            agent,
            OperationRequest.RESERVE,
            0,
            target.node(),
            parameters,
            meta,
            control.controller().longestTimeoutMs(target.resource()),
            0);
    PerformOperation action = action(request);
    requests.put(target, action);
    return action;
  }

  private PerformOperation action(OperationRequest request) {
    var key = new TransitionKey(++count, 0, ExitCode.OK, control.controller().identity().id());
    return new PerformOperation(key, term.number(), request.node(), request);
  }

  /** Returns whether a reservation, or that of a {@code migrate_to}, has no result yet. */
  boolean isPending(OperationRequest request) {
    return (request.migrationTarget() != null || request.reserves())
        && results.containsKey(targetOf(request))
        && resultFor(request).isEmpty();
  }

  Optional<OperationResult> resultFor(OperationRequest migration) {
    return results.getOrDefault(targetOf(migration), Optional.empty());
  }

  /** Begins a transition, whose migrations may have other definitions. */
  void forgetResults() {
    results.clear();
    requests
        .keySet()
        .removeIf(
            target ->
                guard.holds(target.node()).stream()
                    .noneMatch(hold -> hold.resource().equals(target.resource())));
  }

  /** Returns false for the result of a reservation, which does not concern the controller. */
  boolean handleResult(OperationFinished done) {
    Holder holder = Holder.connected(done.node(), done.request().resource());
    PerformOperation sent = requests.get(holder);
    if (sent != null && sent.key().equals(done.key())) {
      results.replace(holder, Optional.of(done.result()));
    } else if (done.request().startsInstance() && Holdings.hasRun(done.result())) {
      requests.remove(holder);
    }
    String target = done.request().migrationTarget();
    if (target != null
        && done.result().exitCode() == ExitCode.OK
        && guard.contact(target) == null
        && control.nodeNamed(target) != null
        && !term.followers().has(target)
        && (view.isMember(done.node()) || requests.containsKey(targetOf(done.request())))) {
      // It was fenced, and may have booted before the instance arrived.
      registry.recordLost(target);
    }
    return !done.request().reserves();
  }

  /** Restores the reservations that are missing once some sources or targets have joined. */
  void recordJoin(List<String> nodes) {
    requests.forEach(
        (target, sent) -> {
          if (nodes.contains(target.node()) && guard.reserve(target, sent.request().agent())) {
            renewals.add(action(sent.request()));
          }
        });
    Stream.of(Contact.values())
        .map(guard::nodes)
        .flatMap(List::stream)
        .forEach(
            source ->
                guard.holds(source).stream()
                    .filter(
                        hold ->
                            hold.migrationTarget() != null
                                && (nodes.contains(source)
                                    || nodes.contains(hold.migrationTarget())))
                    .forEach(hold -> restoreFrom(source, hold)));
  }

  /** An executor must not choose what another node runs, so only a member supplies a definition. */
  private void restoreFrom(String source, Hold hold) {
    Holder target = Holder.connected(hold.migrationTarget(), hold.resource());
    AgentId agent = view.isMember(source) ? hold.agent() : null;
    if (!guard.isHeld(target) && guard.reserve(target, agent) && agent != null) {
      renewals.add(create(target, agent, hold.migrationParameters(), Map.of()));
    }
  }

  /** Returns the reservations to send again. Without a definition, the next probe supplies one. */
  List<PerformOperation> drainRenewals() {
    List<PerformOperation> actions = List.copyOf(renewals);
    renewals.clear();
    return actions;
  }
}
