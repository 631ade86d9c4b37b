package io.rulemaker.scheduler.place;

import static java.util.Collections.disjoint;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Score;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.demand.MoveLimit;
import io.rulemaker.rules.place.PromotionPreference;
import io.rulemaker.rules.place.Stickiness;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.status.RecordedEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Postpones the moves that exceed a {@link MoveLimit}. One trial assignment shows what would move,
 * and another what moves even if everything is held back. A resource is held by stickiness, so a
 * limit never overrides a ban and never stops anything. On a node in standby, where no score
 * counts, it is left alone until its turn.
 */
@NullMarked
public final class MoveLimits {
  /** Outweighs any sum of promotion scores, but not a mandatory constraint. */
  private static final int PRIMARY_SCORE = 50 * Score.INFINITY;

  private record Limit(String name, int moves, int periodSeconds) {
    String reason() {
      return "move limit '" + name + "'";
    }
  }

  /** The top-level resources under a limit, by ID, each with the rule that put it there. */
  private final Map<Limit, Map<String, Derivation>> limits = new LinkedHashMap<>();

  /** The moves that each limit's period already contains. */
  private final Map<Limit, Long> used = new HashMap<>();

  /** How many instances of each clone may move in this decision. */
  private final Map<String, Long> permittedInstances = new HashMap<>();

  /** The resources and instances whose move is blocked. They take no turn. */
  private final Set<String> blocked = new HashSet<>();

  private final Cluster cluster;

  private MoveLimits(Cluster cluster) {
    this.cluster = cluster;
    List<MoveLimit> concluded = new ArrayList<>(cluster.userConclusions.of(MoveLimit.class));
    concluded.sort(Comparator.comparing(MoveLimit::toString));
    ConclusionApplier applier = new ConclusionApplier(cluster);
    for (MoveLimit each : concluded) {
      Resource named = applier.resource(applier.source(each, each.set()), each.resource());
      if (named != null && !named.config.fenceDevice()) {
        limits
            .computeIfAbsent(
                new Limit(each.set(), each.moves(), each.periodSeconds()), key -> new HashMap<>())
            .put(named.rootIncludingBundle().id, cluster.userConclusions.derivationOf(each));
      }
    }
  }

  /** Returns whether a limit may have postponed a move, so that another decision must follow. */
  public static boolean exist(Cluster cluster) {
    return !cluster.userConclusions.of(MoveLimit.class).isEmpty();
  }

  /**
   * Holds back the resources that may not move yet. Call before the constraints are read.
   *
   * @param trial observes the same CIB again, prepares the result, and assigns its resources
   * @param planActions creates and orders the actions of a trial
   */
  public static void apply(
      Cluster cluster, Function<Consumer<Cluster>, Cluster> trial, Consumer<Cluster> planActions) {
    // Without quorum, resources must be free to stop.
    if (exist(cluster) && cluster.quorate) {
      new MoveLimits(cluster).postpone(trial, planActions);
    }
  }

  private void postpone(Function<Consumer<Cluster>, Cluster> trial, Consumer<Cluster> planActions) {
    Cluster unlimited = trial.apply(unchanged -> {});
    PlannedMoves wanted = new PlannedMoves(unlimited);
    List<Set<String>> waiting = new ArrayList<>(wanted.units());
    waiting.removeIf(unit -> limits.values().stream().allMatch(m -> disjoint(m.keySet(), unit)));
    if (!waiting.isEmpty()) {
      planActions.accept(unlimited);
      wanted.findBlocked(unlimited);
      blocked.addAll(wanted.blocked);
    }
    Set<String> released = new HashSet<>(wanted.underWay);
    waiting.stream().filter(blocked::containsAll).forEach(released::addAll);
    for (Set<String> unit : waiting) {
      if (!disjoint(unit, wanted.underWay)
          || !disjoint(unit, wanted.mandated)
          || !disjoint(wanted.withPrerequisites(unit), wanted.impaired)) {
        released.addAll(unit);
      }
    }
    waiting.removeIf(released::containsAll);
    limits.keySet().forEach(limit -> used.put(limit, completedMoves(limit)));
    wanted.underWay.forEach(id -> holdInstances(wanted, id, 0));
    if (waiting.isEmpty()) {
      return;
    }
    PlannedMoves forced =
        new PlannedMoves(trial.apply(copy -> hold(copy, wanted, waiting, released)));
    for (Set<String> unit : waiting) {
      if (!disjoint(unit, forced.moving) || !disjoint(unit, forced.impaired)) {
        released.addAll(unit);
      }
    }
    waiting.removeIf(released::containsAll);
    waiting.sort(Comparator.comparing(unit -> standbyNodes(cluster, unit).isEmpty()));
    for (Set<String> unit : waiting) {
      if (limits.keySet().stream().allMatch(each -> permits(each, unit, released))) {
        unit.forEach(id -> holdInstances(wanted, id, room(id, released)));
        released.addAll(unit);
      }
    }
    waiting.removeIf(released::containsAll);
    hold(cluster, wanted, waiting, released);
  }

  /**
   * Returns whether a limit has room for a unit. A unit that is larger than the limit moves alone.
   * A node in standby is drained without a pause, because an operator is waiting for it.
   */
  private boolean permits(Limit limit, Set<String> unit, Set<String> released) {
    Set<String> members = members(limit).keySet();
    long size = unit.stream().filter(members::contains).count();
    boolean drains = !standbyNodes(cluster, unit).isEmpty();
    long taken = running(limit, released) + (drains ? 0 : used.getOrDefault(limit, 0L));
    return size == 0 || taken + size <= limit.moves || (taken == 0 && (drains || limit.moves > 0));
  }

  /** Counts the moves under a limit that are running or permitted. */
  private long running(Limit limit, Set<String> released) {
    return released.stream()
        .filter(id -> members(limit).containsKey(id) && !blocked.contains(id))
        .mapToLong(id -> permittedInstances.getOrDefault(id, 1L))
        .sum();
  }

  /** Returns how many more moves the limits of a resource permit, but at least one. */
  private long room(String id, Set<String> released) {
    return limits.keySet().stream()
        .filter(limit -> members(limit).containsKey(id))
        .mapToLong(
            limit ->
                Math.max(1, limit.moves - running(limit, released) - used.getOrDefault(limit, 0L)))
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** Lets only some more instances of a clone begin their move. */
  private void holdInstances(PlannedMoves wanted, String id, long permitted) {
    List<String> instances = wanted.movingInstances.getOrDefault(id, List.of());
    if (instances.isEmpty() || wanted.impaired.contains(id) || wanted.mandated.contains(id)) {
      return;
    }
    permittedInstances.put(id, Math.max(1, Math.min(permitted, instances.size())));
    List<String> held =
        instances.stream()
            .filter(each -> !wanted.underWay.contains(each) && !blocked.contains(each))
            .skip(permitted)
            .toList();
    limits.forEach(
        (limit, members) -> {
          Derivation rule = members.get(id);
          if (rule != null) {
            held.forEach(instance -> stick(cluster, instance, limit.reason(), rule));
          }
        });
  }

  private Map<String, Derivation> members(Limit limit) {
    return limits.getOrDefault(limit, Map.of());
  }

  /**
   * Counts the moves and failed starts within the period, and requests a decision for when each has
   * left it.
   */
  private long completedMoves(Limit limit) {
    if (limit.periodSeconds == 0) {
      return 0;
    }
    Set<String> names = new HashSet<>();
    Set<String> anonymous = new HashSet<>();
    Set<String> all = new HashSet<>();
    for (String id : members(limit).keySet()) {
      Resource top = cluster.resource(id);
      top.primitives().forEach(part -> all.add(part.historyId()));
      for (Resource service : top.hasInstances() ? top.children() : List.of(top)) {
        // A group moves with its first member. Anonymous instances record only their stops.
        for (Primitive first : service.primitives().stream().limit(1).toList()) {
          boolean shared = top.hasInstances() && !first.isUnique();
          String name = shared ? InstanceIds.stripInstanceNumber(first.id) : first.id;
          names.add(name);
          if (shared) {
            anonymous.add(name);
          }
        }
      }
    }
    long count = 0;
    for (RecordedEvent entry : RecordedEvent.in(cluster.cib)) {
      long expiry = entry.timeMs() / 1000 + 1 + limit.periodSeconds;
      boolean moved =
          entry.type() == RecordedEvent.Type.MOVE
              ? names.contains(entry.resource())
              : entry.type() == RecordedEvent.Type.STOP && anonymous.contains(entry.resource());
      // Otherwise a target that can run nothing would be tried with one resource after the other.
      boolean failed =
          entry.type() == RecordedEvent.Type.FAILURE
              && all.contains(entry.resource())
              && entry.detail().matches("start|migrate_to|migrate_from");
      if ((failed || (moved && !entry.failover())) && expiry > cluster.now) {
        cluster.requestRecheckAt(expiry);
        count++;
      }
    }
    return count;
  }

  /** Holds all limited resources that are not released, lest they move in place of the others. */
  private void hold(
      Cluster target, PlannedMoves wanted, List<Set<String>> waiting, Set<String> released) {
    limits.forEach(
        (limit, members) ->
            members.forEach(
                (id, rule) -> {
                  if (!released.contains(id) && !wanted.impaired.contains(id)) {
                    stick(target, id, limit.reason(), rule);
                  }
                }));
    for (Set<String> unit : waiting) {
      Set<Node> standby = standbyNodes(target, unit);
      String limit =
          limits.keySet().stream()
              .flatMap(
                  each ->
                      unit.stream()
                          .sorted()
                          .filter(members(each)::containsKey)
                          .map(id -> each.reason() + " of " + members(each).get(id)))
              .findFirst()
              .orElseThrow();
      wanted.withPrerequisites(unit).stream()
          .flatMap(id -> target.resource(id).primitives().stream())
          .filter(part -> !disjoint(part.seen.activeOn, standby))
          .forEach(part -> part.placement.awaitTurn(limit));
    }
  }

  private static void stick(Cluster target, String id, String reason, Derivation rule) {
    Set<Object> conclusions = new LinkedHashSet<>();
    for (Primitive part : target.resource(id).primitives()) {
      for (Node node : part.seen.activeOn) {
        if (!node.isBundleNode()) {
          conclusions.add(new Stickiness(id, node.name, Score.INFINITY, reason));
        }
        if (part.role() == Role.PROMOTED) {
          conclusions.add(new PromotionPreference(id, node.name, PRIMARY_SCORE, reason));
        }
      }
    }
    conclusions.forEach(each -> target.userConclusions.add(each, rule));
  }

  /** Returns the nodes of a unit that an operator has put into standby, and that stay up. */
  private static Set<Node> standbyNodes(Cluster target, Set<String> unit) {
    Set<Node> nodes = new HashSet<>();
    unit.forEach(
        id -> target.resource(id).primitives().forEach(part -> nodes.addAll(part.seen.activeOn)));
    nodes.removeIf(node -> !node.standby() || node.standbyOnFail() || node.shuttingDown());
    return nodes;
  }
}
