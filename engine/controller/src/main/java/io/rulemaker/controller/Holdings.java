package io.rulemaker.controller;

import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event.OperationFinished;
import io.rulemaker.controller.port.HeldResource;
import io.rulemaker.controller.port.Hold;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The resource instances that may be active on one node. An instance is held from the moment that
 * an action may activate it until an agent reports that it has stopped.
 *
 * <p>The node's operation runner stores its holdings durably. The member thread and the leader each
 * continue a copy with the same actions and results; the leader receives only the {@link Hold}s.
 */
public final class Holdings {
  /** What the finished actions have left active, by instance ID. */
  private final TreeMap<String, Hold> held = new TreeMap<>();

  /** The definitions of the held instances, in the order in which they became active. */
  private final Map<String, HeldResource> definitions = new LinkedHashMap<>();

  /** The unfinished activations of each instance and the actions queued after them, in order. */
  private final TreeMap<String, List<Unfinished>> unfinished = new TreeMap<>();

  /** An action without a result. Its effect is null if it cannot activate the instance. */
  private record Unfinished(String key, @Nullable Hold effect) {}

  public Holdings() {}

  /** Creates a copy of the holdings that {@link #all} has returned. */
  public Holdings(Collection<Hold> holds) {
    holds.forEach(this::add);
  }

  /** Returns whether an operation is on a service, and not on a fence device. */
  public static boolean concernsService(OperationRequest request) {
    return !request.agent().isFenceDevice();
  }

  /** Adds the record that an earlier service instance left. */
  public void inherit(Collection<HeldResource> recorded) {
    recorded.stream().filter(each -> concernsService(each.origin())).forEach(this::put);
  }

  /** Replaces the entry of an instance. */
  public void put(HeldResource entry) {
    held.put(entry.hold().resource(), entry.hold());
    definitions.put(entry.hold().resource(), entry);
  }

  /** Returns the hold and definition of an instance; null if its definition is unknown. */
  public @Nullable HeldResource entry(String instance) {
    HeldResource known = definitions.get(instance);
    return known == null ? null : known.with(requireNonNull(get(instance)));
  }

  /** Returns the instances whose definition is known, in the order in which they became active. */
  public List<HeldResource> entries() {
    return definitions.keySet().stream().map(this::entry).toList();
  }

  /** Returns the entry that an instance has once a request has given it a hold. */
  public HeldResource entryAfter(OperationRequest request, Hold hold, boolean redefines) {
    HeldResource known = entry(request.resource());
    if (known == null) {
      return new HeldResource(hold, request);
    }
    return known.wasStarted() && !redefines
        ? known.with(hold)
        : new HeldResource(hold, request, known.former());
  }

  /** Records the result of an operation that has run. */
  public void record(OperationRequest request, OperationResult result) {
    Hold hold = Hold.after(get(request.resource()), request, result);
    boolean reloaded =
        (request.is(Task.RELOAD) || request.is(Task.RELOAD_AGENT))
            && result.status() == ExecutionStatus.DONE
            && result.exitCode() == ExitCode.OK;
    if (hold == null) {
      remove(request.resource());
    } else {
      put(entryAfter(request, hold, reloaded || request.startsInstance() || request.reserves()));
    }
  }

  /** Releases what the finished actions have left active of an instance. */
  public void remove(String instance) {
    held.remove(instance);
    definitions.remove(instance);
  }

  /** Adds a hold, without weakening an existing one. */
  public void add(Hold hold) {
    if (hold.action() == null) {
      held.merge(hold.resource(), hold, (older, newer) -> newer.mergedWith(older));
    } else {
      unfinished
          .computeIfAbsent(hold.resource(), id -> new ArrayList<>())
          .add(new Unfinished(hold.action(), hold));
    }
  }

  /** Returns what the finished actions have left active of an instance; null if nothing. */
  public @Nullable Hold get(String instance) {
    return held.get(instance);
  }

  /** Records an action before its agent can run. */
  public void begin(PerformOperation action) {
    OperationRequest request = action.request();
    String key = action.key().toString();
    if (request.activates()) {
      add(Hold.of(request, key));
    } else if (unfinished.containsKey(request.resource()) && mayRelease(request)) {
      unfinished.get(request.resource()).add(new Unfinished(key, null));
    }
  }

  private static boolean mayRelease(OperationRequest request) {
    return request.is(Task.STOP) || request.is(Task.DEMOTE) || request.probes();
  }

  /** Records a result. Results must arrive in the order in which the node reported them. */
  public void finish(OperationFinished done) {
    boolean ran = hasRun(done.result());
    dequeue(done.request().resource(), done.key().toString(), ran);
    if (ran && concernsService(done.request())) {
      record(done.request(), done.result());
    }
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

  /** Returns whether an activation has been accepted and has no result yet. */
  public boolean isActivating() {
    return !unfinished.isEmpty();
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
