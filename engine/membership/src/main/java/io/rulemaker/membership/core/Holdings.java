package io.rulemaker.membership.core;

import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event.OperationFinished;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.membership.Hold;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The resource instances that may be active on one node. An instance is held from the moment that
 * an action may activate it until an agent reports that it has stopped.
 *
 * <p>Each node maintains its own holdings and sends them to every new leader, which continues its
 * copy with the actions that it dispatches and the results that it receives.
 */
public final class Holdings {
  /** What the finished actions have left active, by instance ID. */
  private final TreeMap<String, Hold> held = new TreeMap<>();

  /** The unfinished activations of each instance and the actions queued after them, in order. */
  private final TreeMap<String, List<Unfinished>> unfinished = new TreeMap<>();

  /** An action without a result. Its effect is null if it cannot activate the instance. */
  private record Unfinished(String key, Hold effect) {}

  public Holdings() {}

  /** Creates a copy of the holdings that {@link #all} has returned. */
  public Holdings(Collection<Hold> holds) {
    holds.forEach(this::add);
  }

  /** Returns whether an operation is on a service, and not on a fence device. */
  public static boolean concernsService(OperationRequest request) {
    return !request.agent().isFenceDevice();
  }

  /** Adds the resources that an earlier service instance started, in an unknown role. */
  public void inherit(Collection<OperationRequest> started) {
    for (OperationRequest each : started) {
      if (concernsService(each)) {
        add(Hold.possible(each.resource(), each.agent(), each.meta().containsKey("promoted_max")));
      }
    }
  }

  /** Adds a hold, without weakening an existing one. */
  public void add(Hold hold) {
    if (hold.action() == null) {
      held.merge(hold.resource(), hold, Holdings::union);
    } else {
      unfinished
          .computeIfAbsent(hold.resource(), id -> new ArrayList<>())
          .add(new Unfinished(hold.action(), hold));
    }
  }

  private static Hold union(Hold older, Hold newer) {
    return new Hold(
        newer.resource(),
        newer.agent(),
        older.promoted() || newer.promoted(),
        older.confirmed() || newer.confirmed(),
        newer.migrationTarget(),
        null);
  }

  /** Records an action before its agent can run. */
  public void begin(PerformOperation action) {
    OperationRequest request = action.request();
    String key = action.key().toString();
    if (concernsService(request) && request.type().isActivating()) {
      add(effectOf(request, false, key));
    } else if (unfinished.containsKey(request.resource()) && mayRelease(request)) {
      unfinished.get(request.resource()).add(new Unfinished(key, null));
    }
  }

  private static boolean mayRelease(OperationRequest request) {
    return request.is(Task.STOP) || request.is(Task.DEMOTE) || request.probes();
  }

  private static Hold effectOf(OperationRequest request, boolean confirmed, String key) {
    String target = request.is(Task.MIGRATE_TO) ? request.meta().get("migrate_target") : null;
    return new Hold(
        request.resource(), request.agent(), request.is(Task.PROMOTE), confirmed, target, key);
  }

  /** Records a result. Results must arrive in the order in which the node reported them. */
  public void finish(OperationFinished done) {
    boolean ran = hasRun(done.result());
    dequeue(done.request().resource(), done.key().toString(), ran);
    if (ran && concernsService(done.request())) {
      apply(done.request(), done.result());
    }
  }

  /** Returns whether a node's holdings show the state of an instance once it has this result. */
  public static boolean determinesState(OperationFinished done) {
    return hasRun(done.result()) && determinesState(done.request());
  }

  /** Returns whether the result of an operation will show the state of its instance. */
  public static boolean determinesState(OperationRequest request) {
    return request.type().isActivating() || request.is(Task.STOP) || request.probes();
  }

  /** Returns whether an operation was attempted, successfully or not. */
  public static boolean hasRun(OperationResult result) {
    return result.status() != ExecutionStatus.INVALID
        && result.status() != ExecutionStatus.CANCELLED
        && !result.wasOnlyScheduled();
  }

  /**
   * Removes a finished action. A node runs the actions of a resource in order, so if this one ran,
   * the earlier ones are over too. Their results are missing, so they may have had their effect.
   */
  private void dequeue(String resource, String key, boolean ran) {
    List<Unfinished> queue = unfinished.getOrDefault(resource, List.of());
    int index = queue.stream().map(Unfinished::key).toList().indexOf(key);
    if (index < 0) {
      return;
    }
    queue.remove(index);
    for (int i = 0; ran && i < index; i++) {
      Hold effect = queue.remove(0).effect();
      if (effect != null) {
        add(Hold.possible(resource, effect.agent(), effect.promoted()));
      }
    }
    if (queue.stream().allMatch(each -> each.effect() == null)) {
      unfinished.remove(resource);
    }
  }

  private void apply(OperationRequest request, OperationResult result) {
    String resource = request.resource();
    boolean succeeded = result.status() == ExecutionStatus.DONE && result.exitCode() == ExitCode.OK;
    switch (request.type()) {
      case START, PROMOTE, MIGRATE_TO, MIGRATE_FROM -> add(effectOf(request, succeeded, null));
      case STOP -> {
        if (succeeded) {
          held.remove(resource);
        } else {
          add(Hold.possible(resource, request.agent(), false));
        }
      }
      case DEMOTE -> {
        if (succeeded && held.containsKey(resource)) {
          held.put(resource, new Hold(resource, request.agent(), false, true, null, null));
        }
      }
      case MONITOR -> applyMonitor(request, result);
      default -> {}
    }
  }

  /** Applies a probe, or a recurring monitor, which can add a hold but never releases one. */
  private void applyMonitor(OperationRequest request, OperationResult result) {
    String resource = request.resource();
    int code = result.exitCode();
    boolean answered = result.status() == ExecutionStatus.DONE;
    if (answered && ExitCode.isActive(code)) {
      if (request.probes()) {
        held.remove(resource); // The probe has determined the role.
      }
      boolean promoted = code != ExitCode.OK && code != ExitCode.DEGRADED;
      add(new Hold(resource, request.agent(), promoted, true, null, null));
    } else if (request.recurring()) {
      return;
    } else if (answered && code == ExitCode.NOT_RUNNING) {
      held.remove(resource);
    } else if (code == ExitCode.NOT_INSTALLED || code == ExitCode.INVALID_PARAMETER) {
      // The resource cannot run here, which proves nothing about an instance that did run.
      held.computeIfPresent(resource, (id, hold) -> hold.confirmed() ? hold : null);
    } else {
      add(Hold.possible(resource, request.agent(), true));
    }
  }

  /** Describes what a graceful shutdown leaves running, for the log. */
  public String describeShutdown() {
    List<String> resources = all().stream().map(Hold::resource).distinct().toList();
    return resources.isEmpty()
        ? "all local resources have stopped"
        : "resources that are unmanaged or blocked may still be running here: "
            + String.join(", ", resources);
  }

  /** Returns all holds. An instance has an additional hold for each unfinished activation. */
  public List<Hold> all() {
    return collect(held, unfinished);
  }

  /** Returns the holds of a primitive and of its numbered clone instances. */
  public List<Hold> of(String primitive) {
    String end = primitive + ";"; // This character follows the colon of an instance ID.
    List<Hold> holds = collect(held.subMap(primitive, end), unfinished.subMap(primitive, end));
    holds.removeIf(hold -> !InstanceIds.stripInstanceNumber(hold.resource()).equals(primitive));
    return holds;
  }

  private static List<Hold> collect(
      Map<String, Hold> held, Map<String, List<Unfinished>> unfinished) {
    List<Hold> holds = new ArrayList<>(held.values());
    for (List<Unfinished> queue : unfinished.values()) {
      queue.stream().map(Unfinished::effect).filter(each -> each != null).forEach(holds::add);
    }
    return holds;
  }
}
