package io.rulemaker.membership.leader.registry;

import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event.OperationFinished;
import io.rulemaker.controller.Holdings;
import io.rulemaker.controller.port.Hold;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.membership.MemberMessage.Report;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.model.Holder.Contact;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Enforces mutual exclusion: tracks what each node may be running, and determines whether a start,
 * promotion or migration is safe. It trusts neither the scheduler nor the CIB status. Only the
 * result of an agent or the confirmation that a node is down releases a holder.
 */
public final class ExclusionGuard {
  /** The nodes that are up or may be running resources. All other nodes are down. */
  private final Map<String, Entry> nodes = new TreeMap<>();

  /** The nodes that are not admitted, so that a controller step need not visit the others. */
  private final Map<String, Contact> absent = new TreeMap<>();

  /** The instances that may be doubtful, so that a controller step need not visit the others. */
  private final Set<Holder> doubted = new TreeSet<>();

  /**
   * The instances that were confirmed active when their stop was dispatched, if no node has joined
   * or been lost since. No lost node can have taken them over. The value is whether the instance
   * was started as a clone.
   */
  private final Map<Holder, Boolean> restartable = new TreeMap<>();

  /**
   * What the leader knows about a node.
   *
   * @param instance the service instance that reported the holdings; null if none has
   * @param lastReport the number of the last report that the reported holdings included
   */
  private record Entry(
      Contact contact, @Nullable String instance, long lastReport, Holdings holdings) {
    Entry(Contact contact, Collection<Hold> holds) {
      this(contact, null, 0, new Holdings(holds));
    }
  }

  /**
   * Records that a node accepts this leader's actions.
   *
   * @param holds the node's own holdings, which include its reports up to {@code lastReport}
   */
  public void admit(String node, String instance, long lastReport, List<Hold> holds) {
    Entry known = nodes.get(node);
    if (known != null && instance.equals(known.instance())) {
      // The leader's copy also has the actions that the node has not received yet.
      setContact(node, Contact.ADMITTED);
    } else {
      put(node, new Entry(Contact.ADMITTED, instance, lastReport, new Holdings(holds)));
    }
    holds(node).forEach(hold -> doubted.add(Holder.connected(node, hold.resource())));
  }

  /** Records that a node is unreachable, and may be running anything. */
  public void recordLost(String node) {
    nodes.putIfAbsent(node, new Entry(Contact.LOST, List.of()));
    setContact(node, Contact.LOST);
  }

  /** Records that a node accepts no more actions, and leaves the given resources running. */
  public void recordLeft(String node, List<Hold> left) {

    release(node);
    if (!left.isEmpty()) {
      put(node, new Entry(Contact.LEFT, left));
    }
  }

  /** Records that a node is confirmed down. */
  public void release(String node) {
    nodes.remove(node);

    absent.remove(node);
  }

  /** Releases one instance on a node that is not down. */
  public void release(String node, String instance) {
    entryOf(node).holdings().remove(instance);
  }

  /** Records that a lost executor is expected to register. */
  public void recordAwaited(String node) {
    setContact(node, Contact.AWAITED);
  }

  private Entry entryOf(String node) {
    return requireNonNull(nodes.get(node), node);
  }

  private void setContact(String node, Contact contact) {
    Entry old = nodes.get(node);
    if (old != null) {
      put(node, new Entry(contact, old.instance(), old.lastReport(), old.holdings()));
    }
  }

  private void put(String node, Entry known) {
    nodes.put(node, known);
    restartable.clear();
    absent.compute(
        node, (name, old) -> known.contact() == Contact.ADMITTED ? null : known.contact());
  }

  /** Records an action before it is sent to a node. */
  public void recordDispatch(String node, PerformOperation action) {
    if (nodes.containsKey(node)) {
      Holder holder = Holder.connected(node, action.request().resource());
      if (action.request().is(Task.STOP)
          && hasState(holder, Hold.State.CONFIRMED)
          && requireNonNull(holdOf(holder)).migrationTarget() == null) {
        restartable.put(holder, true);
      }
      entryOf(node).holdings().begin(action);
    }
  }

  /** Forgets the stopped instances that are deleted, and so will not be restarted. */
  public void forgetDeleted(Predicate<String> isConfigured) {
    restartable.keySet().removeIf(each -> !isHeld(each) && !isConfigured.test(each.resource()));
  }

  /** Records a node's next report. */
  public void recordReport(String node, Report report) {
    Entry known = nodes.get(node);
    if (known != null
        && report.instance().equals(known.instance())
        && report.number() > known.lastReport()
        && report.event() instanceof OperationFinished done) {
      known.holdings().finish(done);
      if (done.request().is(Task.STOP)) {
        // The node adds the meta-attributes of the start, which the configuration may no longer
        // have.
        restartable.computeIfPresent(
            Holder.connected(node, done.request().resource()),
            (holder, old) -> done.request().meta().containsKey("clone_max"));
      }
      doubted.add(Holder.connected(node, done.request().resource()));
    }
  }

  /**
   * Reserves an instance that an admitted node does not hold, and returns whether it is reserved.
   */
  public boolean reserve(Holder target, @Nullable AgentId agent) {
    if (contact(target.node()) == Contact.ADMITTED && !isHeld(target)) {
      entryOf(target.node()).holdings().add(Hold.reserved(target.resource(), agent));
    }
    return hasState(target, Hold.State.RESERVED);
  }

  /** Returns whether a connected node is running a {@code migrate_to} whose target is a node. */
  public boolean isMigratingTo(String target) {
    return nodes(Contact.ADMITTED).stream()
        .flatMap(source -> holds(source).stream())
        .anyMatch(hold -> hold.isMigratingTo(target));
  }

  /** Returns whether a {@code migrate_to} may still be running whose target is the given one. */
  public boolean mayStillArrive(Holder target, boolean needsFencing) {
    String id = InstanceIds.stripInstanceNumber(target.resource());
    return hasState(target, Hold.State.RESERVED)
        && nodes.values().stream()
            .filter(source -> needsFencing || source.contact() != Contact.LOST)
            .anyMatch(
                source ->
                    (source.instance() == null && source.contact() != Contact.LEFT)
                        || source.holdings().of(id).stream()
                            .anyMatch(hold -> hold.isMigratingTo(target.node())));
  }

  /**
   * Returns the holders because of which an action must not be dispatched; empty if it is safe.
   *
   * @param node the node that would run the action
   * @param needsFencing whether a lost node counts; false if fencing is disabled, or if the
   *     resource does not require it
   * @param excluded selects the executors on which the configuration does not let the resource run
   */
  public Set<Holder> obstacles(
      String node, OperationRequest request, boolean needsFencing, Predicate<String> excluded) {
    Set<Holder> obstacles = new TreeSet<>();
    if (!request.type().isActivating() || !Holdings.concernsService(request)) {
      return obstacles;
    }
    List<String> targets = new ArrayList<>(List.of(node));
    if (request.is(Task.MIGRATE_TO) || request.is(Task.MIGRATE_FROM)) {
      String peer = request.is(Task.MIGRATE_TO) ? "migrate_target" : "migrate_source";
      targets.add(request.meta().getOrDefault(peer, node));
    }
    absent.forEach(
        (name, contact) -> {
          if (contact == Contact.AWAITED
              || (contact == Contact.LOST
                  && needsFencing
                  && mayRun(name, node, request, excluded))) {
            obstacles.add(Holder.ofAnything(name, contact));
          }
        });
    // A node that is not admitted would run the action without a record.
    String receiver = request.is(Task.MIGRATE_TO) ? targets.get(1) : node;
    if (obstacles.isEmpty() && contact(receiver) != Contact.ADMITTED) {
      obstacles.add(Holder.ofAnything(receiver, Contact.AWAITED));
    }
    return obstacles.isEmpty() ? rivals(request, targets, receiver) : obstacles;
  }

  /** Returns whether a lost node may be running the instance that a request would activate. */
  private boolean mayRun(
      String lost, String node, OperationRequest request, Predicate<String> excluded) {
    String id = primitive(request);
    boolean held = !holds(lost, id).isEmpty();
    if (isRestart(node, request)) {
      // A node that has not reported may run a surplus instance from before a change of the clone.
      boolean cloned = requireNonNull(restartable.get(Holder.connected(node, request.resource())));
      Predicate<String> mayHold =
          name ->
              !holds(name, id).isEmpty()
                  || (cloned && contact(name) == Contact.LOST && entryOf(name).instance() == null);
      return mayHold.test(lost)
          && nodes.keySet().stream().filter(mayHold).count() >= limit(request, "clone_max");
    }
    // An executor follows only a leader with quorum, so what it reported in this term is complete.
    return held || entryOf(lost).instance() == null || !excluded.test(lost);
  }

  /** Returns whether a request starts an instance on the node on which it was just stopped. */
  private boolean isRestart(String node, OperationRequest request) {
    return request.is(Task.START)
        && restartable.containsKey(Holder.connected(node, request.resource()));
  }

  /**
   * Returns the other holders of a resource, if an action would exceed its instance limit. A node
   * has room for one instance, so a migration to the receiver exceeds any limit.
   */
  private Set<Holder> rivals(OperationRequest request, List<String> targets, String receiver) {
    String primitive = primitive(request);
    Set<Holder> sameInstance = new TreeSet<>();
    Set<Holder> promoted = new TreeSet<>();
    Set<Holder> arriving = new TreeSet<>();
    nodes.forEach(
        (name, known) -> {
          if (known.contact() == Contact.LOST) {
            return; // If it counted, the node would be an obstacle already.
          }
          for (Hold hold : holds(name, primitive)) {
            if (hold.resource().equals(request.resource()) && targets.contains(name)) {
              continue;
            }
            Holder rival = new Holder(name, known.contact(), hold.resource(), false);
            if (rival.overlaps(request.resource())) {
              (hold.isMigratingTo(receiver) ? arriving : sameInstance).add(rival);
            }
            if (hold.promoted()) {
              promoted.add(new Holder(name, known.contact(), hold.resource(), true));
            }
          }
        });
    if (!arriving.isEmpty()) {
      return arriving;
    }
    if (request.is(Task.PROMOTE)) {
      return promoted.size() < limit(request, "promoted_max") ? Set.of() : promoted;
    }
    // The instances of an anonymous clone share one ID.
    int limit = request.resource().equals(primitive) ? limit(request, "clone_max") : 1;
    return sameInstance.size() < limit ? Set.of() : sameInstance;
  }

  private static String primitive(OperationRequest request) {
    return InstanceIds.stripInstanceNumber(request.resource());
  }

  private static int limit(OperationRequest request, String name) {
    return Math.max(1, Integers.parse(request.meta().get(name), 1));
  }

  /** Returns the relation of a node to this leader; null if the node is down. */
  public @Nullable Contact contact(String node) {
    return nodes.containsKey(node) ? entryOf(node).contact() : null;
  }

  /** Returns the nodes that have the given relation to this leader. */
  public List<String> nodes(Contact contact) {
    Set<String> candidates = contact == Contact.ADMITTED ? nodes.keySet() : absent.keySet();
    return candidates.stream().filter(node -> contact(node) == contact).toList();
  }

  /** Returns the known holds of a node. */
  public List<Hold> holds(String node) {
    return nodes.containsKey(node) ? entryOf(node).holdings().all() : List.of();
  }

  private List<Hold> holds(String node, String primitive) {
    return entryOf(node).holdings().of(primitive);
  }

  /** Returns the primitives that a node may be running, and that another node holds too. */
  public List<String> sharedResources(String node) {
    return holds(node).stream()
        .filter(hold -> hold.state() != Hold.State.RESERVED)
        .map(hold -> InstanceIds.stripInstanceNumber(hold.resource()))
        .filter(
            id ->
                nodes.keySet().stream()
                    .anyMatch(it -> !it.equals(node) && !holds(it, id).isEmpty()))
        .toList();
  }

  /** Returns whether a node still has the given relation to this leader, and holds the instance. */
  public boolean isHeld(Holder holder) {
    return contact(holder.node()) == holder.contact()
        && holds(holder.node(), InstanceIds.stripInstanceNumber(holder.resource())).stream()
            .anyMatch(hold -> hold.resource().equals(holder.resource()));
  }

  /** Returns all holders, including the nodes that may be running anything. */
  public List<Holder> holders() {
    Set<Holder> holders = unverifiable();
    nodes.keySet().forEach(node -> holders.addAll(holdersOn(node)));
    absent.forEach(
        (node, contact) -> {
          if (contact != Contact.LEFT) {
            holders.add(Holder.ofAnything(node, contact));
          }
        });
    return List.copyOf(holders);
  }

  /** Returns a holder for each known hold of a node. */
  List<Holder> holdersOn(String node) {
    return holds(node).stream()
        .map(hold -> new Holder(node, contact(node), hold.resource(), hold.promoted()))
        .toList();
  }

  /** Returns the holders that no probe can release: doubtful ones, and those that have left. */
  public Set<Holder> unverifiable() {
    Set<Holder> holders = new TreeSet<>();
    nodes(Contact.LEFT).forEach(node -> holders.addAll(holdersOn(node)));
    doubted.removeIf(holder -> !hasState(holder, Hold.State.DOUBTFUL));
    for (Holder each : doubted) {
      holders.add(
          new Holder(
              each.node(),
              Contact.DOUBTFUL,
              each.resource(),
              requireNonNull(holdOf(each)).promoted()));
    }
    return holders;
  }

  private boolean hasState(Holder holder, Hold.State state) {
    Hold hold = holdOf(holder);
    return hold != null && hold.state() == state;
  }

  /** Returns what the finished actions have left active on an admitted node; null if nothing. */
  public @Nullable Hold holdOf(Holder holder) {
    return contact(holder.node()) == Contact.ADMITTED
        ? entryOf(holder.node()).holdings().get(holder.resource())
        : null;
  }
}
