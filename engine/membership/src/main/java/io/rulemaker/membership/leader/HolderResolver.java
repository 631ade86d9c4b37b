package io.rulemaker.membership.leader;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Task;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Dependencies;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Holdings;
import io.rulemaker.controller.TransitionPlan;
import io.rulemaker.controller.TransitionPlan.ObservedNode;
import io.rulemaker.controller.port.Hold;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.status.HistoryEntry;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.fencing.FencingCoordinator;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.registry.ExclusionGuard;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.model.Holder.Contact;
import io.rulemaker.scheduler.model.Options.QuorumPolicy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports the holders of the {@link ExclusionGuard} that the history does not show to the scheduler
 * and to operators. It probes connected holders, fences lost ones, and requests a decision once a
 * holder is released.
 */
final class HolderResolver {
  private static final String TIMER = "holders";

  /** How long to wait before a holder is probed or fenced again, in ms. */
  private static final long RETRY_MS = 30_000;

  /** The kinds of holders that restrict a decision. */
  private static final Set<Contact> RESTRICTING =
      Set.of(Contact.DOUBTFUL, Contact.LOST, Contact.LEFT);

  private final Outbox out;
  private final Term term;
  private final LeaderController control;
  private final NodeRegistry registry;
  private final ExclusionGuard guard;
  private final FencingCoordinator fencings;
  private final ActionDispatcher dispatcher;
  private final ReconnectPause pause;

  /** The holders that were probed or fenced since the retry timer was set. */
  private final Set<Holder> attempted = new HashSet<>();

  /** The holders that the last decision did not know of, and for which it has had no action. */
  private final Map<Holder, Hold> overlooked = new TreeMap<>();

  /**
   * The instances that were deleted or renamed in maintenance mode, and have had no action since.
   */
  private final Set<Holder> disowned = new HashSet<>();

  /** The holders that a probe has just found. If a monitor disagrees, no probe can settle that. */
  private final Set<Holder> found = new HashSet<>();

  /** The instances that have been probed or stopped since quorum was lost. */
  private final Set<Holder> checkedWithoutQuorum = new HashSet<>();

  private Set<Holder> reported;

  /** The decision whose transition has ended; null while one is running. */
  private @Nullable TransitionPlan ended;

  private boolean statusChanged;
  private int probes;

  HolderResolver(LeaderContext leader, ActionDispatcher dispatcher, ReconnectPause pause) {
    this.out = leader.member().out();
    this.term = leader.term();
    this.control = leader.control();
    this.registry = leader.registry();
    this.guard = registry.guard();
    this.fencings = leader.fencings();
    this.dispatcher = dispatcher;
    this.pause = pause;
    this.reported = Holder.read(control.cib(), Holder.REPORTED);
  }

  /** Follows the transitions. A refusal applies until the next decision. */
  void observe(Effect effect) {
    if (effect instanceof Effect.Decided) {

      ended = null;
      findOverlooked(control.controller().plan());
    } else if (effect instanceof PerformOperation action) {
      observeOperation(action);
    } else if (effect instanceof Effect.TransitionEnded) {
      // Until now, an action of the transition could have released the holder.
      dispatcher.refused().forEach(this::resolve);
      statusChanged = true;
      ended = control.controller().decision();
      findUnrecorded();
      if (dispatcher.hasWithheldUnfencing()) {
        probeOverlooked(); // Starts fail without the access, so the leader may never be idle.
      }
    }
  }

  /** Finds the holds whose action was rejected, so that they still have no history. */
  private void findUnrecorded() {
    for (String node : guard.nodes(Contact.ADMITTED)) {
      NodeState state = NodeState.of(control.cib(), node);
      guard.holds(node).stream()
          .filter(hold -> state.hasJoined() && hold.action() == null)
          .filter(hold -> !control.controller().hasObserved(hold.resource(), node))
          .forEach(hold -> overlooked.putIfAbsent(Holder.connected(node, hold.resource()), hold));
    }
  }

  /** Returns whether the status names all holders that the last decision has overlooked. */
  boolean isReported() {
    return ended == control.controller().decision()
        && overlooked.keySet().stream()
            .filter(guard::isHeld)
            .allMatch(one -> reported.stream().anyMatch(it -> it.is(one.node(), one.resource())));
  }

  private void observeOperation(PerformOperation action) {
    OperationRequest request = action.request();

    Holder holder = Holder.connected(request.node(), request.resource());
    if (Holdings.determinesState(request)) {
      disowned.remove(holder);
      found.remove(holder);
      checkedWithoutQuorum.add(holder);
    }
    // The result of the action shows the state of the instance, unless the action is refused.
    if (overlooked.containsKey(holder)
        && Holdings.determinesState(request)
        && !needsProbeFirst(action)
        && !dispatcher.mayStillArrive(holder)
        && dispatcher.obstacles(action).isEmpty()) {
      overlooked.remove(holder);
    }
  }

  /** Returns whether an action is only right if an overlooked instance is not running. */
  boolean needsProbeFirst(PerformOperation action) {
    return startsRunningInstance(action.request()) || !affectedGuests(action.request()).isEmpty();
  }

  /** Probes the guests for which an action has been skipped. The result causes a decision. */
  void probeGuestsFor(PerformOperation skipped) {
    affectedGuests(skipped.request()).stream()
        .filter(this::mayAttempt)
        .forEach(guest -> probe(probeOf(guest, requireNonNull(overlooked.get(guest)))));
  }

  /** A guest may have arrived just before its source went down, which has erased the history. */
  private List<Holder> affectedGuests(OperationRequest request) {
    return overlooked.entrySet().stream()
        .filter(each -> each.getValue().state() == Hold.State.RESERVED)
        .filter(each -> affects(request, each.getKey().node(), each.getValue()))
        .filter(each -> canProbe(each.getKey(), each.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns whether a request takes the capacity or a prerequisite of a guest on a node. */
  private boolean affects(OperationRequest request, String node, Hold hold) {
    Dependencies dependencies = control.controller().plan().dependencies();
    String id = InstanceIds.stripInstanceNumber(request.resource());
    String guest = InstanceIds.stripInstanceNumber(hold.resource());
    if (request.is(Task.STOP) || request.is(Task.DEMOTE)) {
      return dependencies.dependsOn(guest, id);
    }
    return (request.is(Task.START) || request.is(Task.MIGRATE_TO))
        && node.equals(requireNonNullElse(request.migrationTarget(), request.node()))
        && !id.equals(guest)
        && dependencies.consumers().containsAll(List.of(id, guest));
  }

  /** An instance can appear stopped only because it has no history and probes are disabled. */
  private boolean startsRunningInstance(OperationRequest request) {
    Hold hold = overlooked.get(Holder.connected(request.node(), request.resource()));
    return request.is(Task.START)
        && hold != null
        && hold.state() == Hold.State.CONFIRMED
        && history(request.node(), request.resource()).allMatch(HistoryEntry::isPending);
  }

  /** Allows another attempt for every holder. Returns false for any other timer. */
  boolean handleTimer(String name) {
    if (name.equals(TIMER)) {
      attempted.clear();
      statusChanged = true;
    }
    return name.equals(TIMER);
  }

  /** Does the work that is due, and returns whether the controller must learn of a change. */
  boolean advance() {
    if (term.quorate()) {
      checkedWithoutQuorum.clear();
    }
    if (term.guard().isLeaseInDoubt() || control.controller().decides()) {
      return false;
    }
    if (statusChanged && control.controller().idle()) {
      dispatcher.refused().forEach(this::resolve);
      probeOverlooked();
      statusChanged = false;
    }
    return !current().equals(reported) || dispatcher.refused().stream().anyMatch(this::isSafe);
  }

  private boolean isSafe(PerformOperation action) {
    return dispatcher.obstacles(action).isEmpty();
  }

  /** Adds any change of the holders to the events of a step, so that its decision knows them. */
  List<Event> addTo(List<Event> events) {
    Set<Holder> holders = current();
    for (Event event : events) {
      if (event instanceof Event.FencingFinished fencing
          && control.fences()
          && guard.contact(fencing.request().target()) == Contact.LOST) {
        holders.add(Holder.ofAnything(fencing.request().target(), Contact.LOST));
      } else if (event instanceof Event.MembershipChanged change) {
        // A restart erases what the last probe has found.
        attempted.removeIf(holder -> change.joined().contains(holder.node()));
      }
    }
    boolean unblocked =
        dispatcher.refused().removeIf(this::isSafe)
            || events.stream().anyMatch(this::unpins)
            || reported.stream()
                .anyMatch(old -> RESTRICTING.contains(old.contact()) && !holders.contains(old));
    if (!unblocked && holders.equals(reported)) {
      return events;
    }
    holders.stream()
        .filter(holder -> holder.contact() != Contact.AWAITED && !reported.contains(holder))
        .forEach(holder -> out.note(holder.describe()));
    reported = holders;
    Event change = new Event.HoldersChanged(List.copyOf(holders), unblocked);
    return Stream.concat(Stream.of(change), events.stream()).toList();
  }

  /** A resource that had to stop on its node may be one that no lost executor blocks. */
  private boolean unpins(Event event) {
    return event instanceof Event.OperationFinished done
        && done.request().is(Task.STOP)
        && done.result().exitCode() == ExitCode.OK
        && !guard.isHeld(Holder.connected(done.node(), done.request().resource()))
        && reported.stream()
            .anyMatch(each -> each.contact() == Contact.LOST && control.isRemote(each.node()));
  }

  private Set<Holder> current() {
    Set<Holder> holders = new TreeSet<>();
    overlooked.keySet().removeIf(holder -> !guard.isHeld(holder));
    for (Holder holder : overlooked.keySet()) {
      // During a transition, an action for the instance may still follow.
      if (control.controller().idle() || reported.contains(holder)) {
        holders.add(holder);
      }
    }
    guard.nodes(Contact.LOST).stream()
        .map(node -> Holder.ofAnything(node, Contact.LOST))
        .filter(
            lost -> control.fences() && (reported.contains(lost) || isConsideredDown(lost.node())))
        .forEach(holders::add);
    dispatcher.refused().forEach(action -> holders.addAll(dispatcher.obstacles(action)));
    reported.stream().filter(this::isRejoining).forEach(holders::add);
    for (Holder holder : guard.unverifiable()) {
      holders.removeIf(other -> other.is(holder.node(), holder.resource()));
      holders.add(holder);
    }
    return holders;
  }

  /** The guard admits a node before the controller learns that it has joined. */
  private boolean isRejoining(Holder holder) {
    return holder.contact() == Contact.LEFT
        && guard.contact(holder.node()) == Contact.ADMITTED
        && !NodeState.of(control.cib(), holder.node()).hasJoined();
  }

  /**
   * Releases a reported holder for an operator, and returns false if there is none. A connected
   * node drops the instance from its record, unless a last probe finds it active.
   */
  boolean release(String node, String instance) {
    if (reported.stream().noneMatch(holder -> holder.is(node, instance))) {
      return false;
    }

    Holder holder = Holder.connected(node, instance);
    Hold hold = guard.holdOf(holder);
    if (hold != null && canProbe(holder, hold)) {
      probe(probeOf(holder, hold).withMeta(OperationRequest.RELEASED, "true"));
    } else if (guard.contact(node) == Contact.LEFT || (hold != null && hold.agent() == null)) {
      registry.release(node, instance);
    }
    return true;
  }

  /** Returns whether the scheduler believes that a lost node needs no fencing. */
  private boolean isConsideredDown(String node) {
    ObservedNode seen = control.nodeNamed(node);
    return seen != null && !seen.online() && !seen.unclean();
  }

  private void resolve(PerformOperation refused) {
    for (Holder holder : new TreeSet<>(dispatcher.obstacles(refused))) {
      if (holder.contact() == Contact.ADMITTED && mayAttempt(holder)) {
        OperationRequest request = refused.request();
        probe(probeOf(holder.node(), holder.resource(), request));
      } else if (holder.contact() == Contact.LOST && mayAttempt(holder)) {
        fence(holder.node());
      }
    }
  }

  private boolean mayAttempt(Holder holder) {
    if (attempted.isEmpty()) {
      out.timer(TIMER, RETRY_MS);
    }
    return attempted.add(holder);
  }

  /**
   * Finds the instances that connected nodes hold although the scheduler considers them stopped,
   * for example after a refresh. It does not probe deleted resources, nodes that are shutting down,
   * or nodes for which probes are disabled.
   */
  private void findOverlooked(TransitionPlan decision) {
    overlooked.keySet().removeIf(holder -> !decision.isActive(holder.resource(), holder.node()));
    found.addAll(overlooked.keySet());
    found.removeIf(it -> history(it.node(), it.resource()).noneMatch(HistoryEntry::isActiveProbe));
    attempted.removeAll(overlooked.keySet()); // Only a failed attempt delays the next one.
    overlooked.clear();

    disowned.removeIf(holder -> !guard.isHeld(holder));
    Map<String, String> configured =
        decision.nodes().values().stream().anyMatch(ObservedNode::maintenance)
            ? agentTypes()
            : Map.of();
    for (String node : guard.nodes(Contact.ADMITTED)) {
      ObservedNode seen = decision.node(node);
      if (seen == null || !seen.online()) {
        continue;
      }
      for (Hold hold : guard.holds(node)) {
        if (seen.maintenance()
            && !configured.containsKey(InstanceIds.stripInstanceNumber(hold.resource()))) {
          disowned.add(Holder.connected(node, hold.resource()));
        }
        if (hold.action() == null
            && !decision.isActive(hold.resource(), seen.name())
            && !(hold.state() == Hold.State.DOUBTFUL && hasHistory(node, hold.resource()))) {
          overlooked.putIfAbsent(Holder.connected(node, hold.resource()), hold);
        }
      }
    }
  }

  private boolean hasHistory(String node, String instance) {
    return history(node, instance).findAny().isPresent();
  }

  private Stream<HistoryEntry> history(String node, String instance) {
    return NodeState.of(control.cib(), node).observations(instance).stream();
  }

  private void probeOverlooked() {
    found.retainAll(overlooked.keySet());
    overlooked.forEach(
        (holder, hold) -> {
          if (!found.contains(holder) && canProbe(holder, hold) && mayAttempt(holder)) {
            probe(probeOf(holder, hold));
          }
        });
  }

  /**
   * The agent is unknown if only an executor has reported a migration to the node. Without quorum,
   * no fencing of its source will end a migration, so one probe must show whether it has arrived.
   */
  private boolean canProbe(Holder holder, Hold hold) {
    return guard.isHeld(holder)
        && hold.agent() != null
        && (!dispatcher.mayStillArrive(holder)
            || !(term.quorate() || wasCheckedWithoutQuorum(holder)));
  }

  /** An older history can precede the arrival, and a cleared one has lost the result. */
  private boolean wasCheckedWithoutQuorum(Holder holder) {
    return checkedWithoutQuorum.contains(holder) && hasHistory(holder.node(), holder.resource());
  }

  /** A node remembers the parameters of everything that it holds. */
  private OperationRequest probeOf(Holder holder, Hold hold) {
    String node = holder.node();
    String id = hold.resource();
    AgentId agent = requireNonNull(hold.agent());

    var bare = new OperationRequest(id, agent, "monitor", 0, node, Map.of(), Map.of(), 0, 0);
    OperationRequest probe = probeOf(node, id, bare.withoutDefinition());
    return mayForget(holder, agent.type())
        ? probe.withMeta(OperationRequest.FORGOTTEN, "true")
        : probe;
  }

  /**
   * Returns whether an instance without a history is no longer under the cluster's control. It may
   * have been renamed, so each stopped resource with its agent must have been probed on its node.
   */
  private boolean mayForget(Holder holder, String agentType) {
    if (!disowned.contains(holder) || holder.isConfiguredIn(control.cib())) {
      return false;
    }
    Map<String, String> successors = agentTypes();
    successors.values().removeIf(type -> !type.isEmpty() && !type.equals(agentType));
    guard.holders().stream()
        .map(Holder::resource)
        .filter(Objects::nonNull)
        .map(InstanceIds::stripInstanceNumber)
        .forEach(successors::remove);
    return successors.keySet().stream().allMatch(id -> hasHistory(holder.node(), id));
  }

  /** Returns the agent type of each configured primitive by ID; empty if a template defines it. */
  private Map<String, String> agentTypes() {
    Map<String, String> types = new HashMap<>();
    for (Element primitive : control.cib().child("configuration").descendants("primitive")) {
      types.put(primitive.id(), primitive.get("type", ""));
    }
    return types;
  }

  /**
   * Returns whether a node holds an instance that the scheduler does not know of. The instance is
   * starting or will be probed, and the result causes a new decision.
   */
  boolean awaitsProbe(String node) {
    boolean arriving =
        term.quorate()
            && guard.holds(node).stream()
                .anyMatch(
                    hold -> dispatcher.mayStillArrive(Holder.connected(node, hold.resource())));
    return arriving
        || guard.holds(node).stream().anyMatch(hold -> hold.action() != null)
        || overlooked.entrySet().stream()
            .filter(each -> each.getKey().node().equals(node) && !found.contains(each.getKey()))
            .anyMatch(each -> canProbe(each.getKey(), each.getValue()));
  }

  /** Returns a probe that has the agent and parameters of another request. */
  private OperationRequest probeOf(String node, String resource, OperationRequest other) {
    Map<String, String> meta = new HashMap<>(other.withTask("monitor").meta());
    meta.keySet().removeIf(name -> name.matches("(notify_|migrate_|on_node).*"));
    meta.put("on_node", node);
    meta.put("op_target_rc", Integer.toString(ExitCode.NOT_RUNNING));
    long timeoutMs = control.controller().longestTimeoutMs(resource);
    String task = Task.MONITOR.toString();
    return new OperationRequest(
        resource, other.agent(), task, 0, node, other.parameters(), meta, timeoutMs, 0);
  }

  private void probe(OperationRequest request) {
    if (request.meta().containsKey(OperationRequest.FORGOTTEN)) {
      out.note(
          "'%s' is no longer tracked on %s, and is not stopped: it was deleted or renamed in maintenance mode, and its history was cleared"
              .formatted(request.resource(), request.node()));
    }
    checkedWithoutQuorum.add(Holder.connected(request.node(), request.resource()));
    // Transitions are numbered from 1, so this key is not that of a scheduled action.
    String controller = control.controller().identity().id();
    TransitionKey key = new TransitionKey(++probes, 0, ExitCode.NOT_RUNNING, controller);
    dispatcher.send(new PerformOperation(key, term.number(), request.node(), request));
  }

  /** Fences a lost node, unless the scheduler knows that it is unclean and decides on that. */
  private void fence(String node) {
    ObservedNode seen = control.nodeNamed(node);
    if ((seen != null && seen.unclean())
        || !(term.hasConfirmedQuorum() || control.hasNoQuorumPolicy(QuorumPolicy.IGNORE))
        || pause.reconnecting().contains(node)
        || fencings.targets().contains(node)) {
      return;
    }
    dispatcher.fence(dispatcher.unscheduledFencing(node, control.controller().fencingAction()));
  }
}
