package io.rulemaker.harness.sim;

import io.rulemaker.engine.control.Effect;
import io.rulemaker.engine.member.MemberInput;
import io.rulemaker.engine.member.MemberOutput;
import io.rulemaker.engine.port.ExitCode;
import io.rulemaker.engine.port.MemberDocument;
import io.rulemaker.engine.port.Message;
import io.rulemaker.engine.port.OperationRequest;
import io.rulemaker.engine.port.OperationResult;
import io.rulemaker.engine.port.TransitionKey;
import io.rulemaker.engine.value.Task;
import io.rulemaker.scenarios.virtual.ActualState;
import io.rulemaker.scenarios.virtual.Configurations;
import io.rulemaker.scenarios.virtual.SimulatedService;
import io.rulemaker.scenarios.virtual.Violation;
import io.rulemaker.scenarios.virtual.VirtualCluster;
import io.rulemaker.scenarios.virtual.Watcher;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * Checks at every step that nothing happens that must never happen: two active instances of a
 * singleton, a start before the lost node is fenced, orders of a leader without quorum, two leaders
 * in one epoch, obedience to an old leader.
 */
class Safety implements Watcher {
  private static final Set<String> NEEDS_QUORUM =
      Set.of("start", "promote", "migrate_to", "migrate_from");
  private static final List<String> OWN_TASKS = List.of("stop", "demote");

  /** A number that no action of a transition has. */
  private static final int OWN_ACTION = 0;

  private final ActualState world;
  private final boolean fencing;
  private final BooleanSupplier undivided;
  private final Map<Long, String> controllers = new HashMap<>();
  private final Map<OperationRequest, Long> epochs = new IdentityHashMap<>();
  private final Map<String, Long> newestEpoch = new HashMap<>();
  private final Map<String, Set<String>> mayRun = new TreeMap<>();

  /** By primitive: where it was started last, or ever if it is cloned. */
  private final Map<String, Set<String>> lastStartedOn = new HashMap<>();

  private final Set<String> unconfirmed = new TreeSet<>();
  private final Counts counts = new Counts();
  private boolean leadersOnly;

  /** Numbers of checked events. */
  static final class Counts {
    int steps;
    int decisions;
    int operations;
    int fencings;
    int leaders;
  }

  /**
   * Begins to check.
   *
   * @param fencing whether the cluster fences
   * @param undivided whether all members have been in touch for a while: a divided cluster without
   *     fencing runs singletons twice, which cannot be prevented
   */
  Safety(ActualState world, boolean fencing, BooleanSupplier undivided) {
    this.world = world;
    this.undivided = undivided;
    this.fencing = fencing;
  }

  /** Begins to check a cluster. */
  static Safety watch(VirtualCluster cluster) {
    Safety safety = new Safety(cluster.world(), cluster.fences(), cluster::undivided);
    cluster.watch(safety);
    return safety;
  }

  /**
   * Checks only leaders, epochs and quorum: if the configuration is damaged while resources run, it
   * is unknown how often each may run.
   */
  void ofLeadersOnly() {
    leadersOnly = true;
  }

  /** Forgets the epochs used so far, because all members have returned to a backup. */
  void forgetEpochs() {
    controllers.clear();
    newestEpoch.clear();
  }

  /**
   * Forgets what only a lost disk knew: its promises, and epochs that no other member promised.
   *
   * @param remembered the highest epoch on the disks of the other members
   */
  void diskLost(String node, long remembered) {
    newestEpoch.remove(node);
    controllers.keySet().removeIf(epoch -> epoch > remembered);
  }

  Counts counts() {
    return counts;
  }

  @Override
  public void stepped(String node, MemberInput input) {
    counts.steps++;
  }

  @Override
  public void told(SimulatedService service, Effect effect) {
    if (effect instanceof Effect.Decided) {
      counts.decisions++;
    }
  }

  /** Checks a message: a leader without quorum may only order stops. */
  @Override
  public void sent(SimulatedService service, Message message) {
    if (message instanceof Effect.PerformOperation order
        && NEEDS_QUORUM.contains(order.request().task())
        && !isFrozenRecovery(service, order.request())) {
      needsQuorum(service, order.request().key() + " on " + order.node());
    } else if (message instanceof Effect.FenceNode order
        && order.key() != null // otherwise an operator ordered it
        && !service.sees(order.request().target())) {
      // Without quorum a leader may fence only nodes of its own partition (F-10).
      needsQuorum(service, "the fencing of " + order.request().target());
    }
  }

  private static void needsQuorum(SimulatedService service, String what) {
    if (!QuorumOracle.hasQuorum(service) && !policy(service).equals("ignore")) {
      throw new Violation(service.instance() + " ordered " + what + " without quorum");
    }
  }

  /**
   * Under {@code freeze}, a partition without quorum may restart or move the resources that are
   * active in it, and no others.
   */
  private boolean isFrozenRecovery(SimulatedService leader, OperationRequest request) {
    return policy(leader).equals("freeze")
        && lastStartedOn.getOrDefault(primitive(request), Set.of()).stream().anyMatch(leader::sees);
  }

  private static String primitive(OperationRequest request) {
    return request.resource().replaceFirst(":\\d+$", "");
  }

  private static String policy(SimulatedService service) {
    MemberDocument stored = service.machine().disk().durable();
    return stored == null
        ? "stop"
        : String.valueOf(Configurations.property(stored.cib(), "no-quorum-policy"));
  }

  @Override
  public void ordered(String instance, Effect.PerformOperation order) {
    if (!isOwn(instance, order)) {
      oneLeader(order.epoch(), order.key());
    }
    OperationRequest request = order.request();
    epochs.put(request, order.epoch());
    if (request.is(Task.START) || request.is(Task.MIGRATE_FROM)) {
      Set<String> nodes =
          lastStartedOn.computeIfAbsent(primitive(request), name -> new TreeSet<>());
      if (!request.meta().containsKey("clone_max")) {
        nodes.clear();
      }
      nodes.add(request.node());
    }
  }

  /** Returns whether an executor stops or demotes a resource by itself, as without a leader. */
  private static boolean isOwn(String instance, Effect.PerformOperation order) {
    return order.key() != null
        && order.key().action() == OWN_ACTION
        && order.key().controller().equals(instance)
        && OWN_TASKS.contains(order.request().task());
  }

  /** A member has an order for its fencer. */
  @Override
  public void fencing(SimulatedService service, Effect.FenceNode order) {
    oneLeader(order.epoch(), order.key());
  }

  private void oneLeader(long epoch, TransitionKey key) {
    if (key == null) {
      return; // an operator requested it, and the leader passed it on
    }
    String before = controllers.putIfAbsent(epoch, key.controller());
    if (before == null) {
      counts.leaders++;
    } else if (!before.equals(key.controller())) {
      throw new Violation(
          "two leaders gave orders in epoch " + epoch + ": " + before + " and " + key.controller());
    }
  }

  /** Checks a call of an agent: the executor obeys a leader. */
  @Override
  public void called(String node, OperationRequest request) {
    counts.operations++;
    Long epoch = epochs.get(request);
    if (epoch != null && !request.recurring()) {
      long newest = newestEpoch.merge(node, epoch, Math::max);
      if (epoch < newest) {
        throw new Violation(
            "%s was performed on %s for epoch %s after an operation for epoch %s"
                .formatted(request.key(), node, epoch, newest));
      }
    }
    if (request.is(Task.START) && isSingleton(request) && !leadersOnly) {
      Set<String> others = mayRun.computeIfAbsent(request.resource(), r -> new TreeSet<>());
      for (String other : others) {
        if (fencing && !other.equals(node) && unconfirmed.contains(other)) {
          throw new Violation(
              "%s was started on %s before the fencing of %s was confirmed, which ran it last"
                  .formatted(request.resource(), node, other));
        }
      }
      others.add(node);
    }
  }

  /** An agent ended. */
  @Override
  public void ended(String node, OperationRequest request, OperationResult result) {
    boolean stopped = request.is(Task.STOP) && result.exitCode() == ExitCode.OK;
    boolean notThere =
        request.is(Task.MONITOR)
            && !request.recurring()
            && result.exitCode() == ExitCode.NOT_RUNNING;
    if (stopped || notThere) {
      mayRun.computeIfAbsent(request.resource(), r -> new TreeSet<>()).remove(node);
    }
    if (request.is(Task.PROMOTE)) {
      checkPromoted(request);
    }
  }

  private void checkPromoted(OperationRequest request) {
    int most = Integer.parseInt(request.meta().getOrDefault("promoted_max", "1"));
    String name = primitive(request);
    Set<String> nodes = world.promotedNodesOf(name);
    if (nodes.size() > most && mustBeSafe()) {
      throw new Violation(name + " is promoted on " + nodes);
    }
  }

  private static boolean isSingleton(OperationRequest request) {
    return !request.agent().standard().equals("stonith")
        && !request.meta().containsKey("clone_max");
  }

  /** Its replacement has not promised anything yet. */
  @Override
  public void retired(String node) {
    newestEpoch.remove(node);
  }

  /** The resources of a machine without power are gone, but the cluster must not rely on it yet. */
  @Override
  public void poweredOff(String node) {
    unconfirmed.add(node);
  }

  /** A device or an operator has confirmed that a machine runs nothing. */
  @Override
  public void fenced(String node) {
    counts.fencings++;
    confirmedDown(node);
  }

  /** Handles an operator's confirmation that a machine is off. */
  void confirmedDown(String node) {
    unconfirmed.remove(node);
    mayRun.values().forEach(nodes -> nodes.remove(node));
  }

  /** A service ended by itself. */
  @Override
  public void left(String node, MemberOutput.Leave leave) {
    Set<String> running = new TreeSet<>(world.servicesOn(node));
    running.remove("fencing");
    if (leave.clean() && !running.isEmpty() && !leadersOnly) {
      throw new Violation(node + " left as if it ran nothing, but " + running + " run there");
    }
  }

  private boolean mustBeSafe() {
    return !leadersOnly && (fencing || undivided.getAsBoolean());
  }

  /** Checks the world after a step. */
  @Override
  public void check() {
    List<String> violations = world.takeViolations();
    if (!violations.isEmpty() && mustBeSafe()) {
      throw new Violation(violations.get(0));
    }
  }
}
