package io.rulemaker.agents;

import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Holdings;
import io.rulemaker.controller.port.HeldResource;
import io.rulemaker.controller.port.Hold;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.transition.GraphAction;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the {@link Holdings} of this node, and applies the agent and parameters with which each
 * instance was started. The resource may since have been changed in or removed from the
 * configuration. A stop with different parameters would find nothing to stop and report success,
 * leaving the IP address or file system active.
 *
 * <p>Callers must hold the lock of the owning {@link OperationRunner}.
 */
final class StartedResources {
  private static final Logger LOG = LoggerFactory.getLogger(StartedResources.class);

  /**
   * Operations that reuse the resource's start parameters, even if the configuration has since
   * changed.
   */
  private static final Set<Task> TASKS_USING_START_PARAMETERS =
      Set.of(Task.STOP, Task.DEMOTE, Task.NOTIFY, Task.MIGRATE_TO);

  /** Meta attributes that agents use to detect that they are running a clone instance. */
  private static final Set<String> CLONE_META_ATTRIBUTES =
      Set.of(
          "clone",
          "clone_max",
          "clone_node_max",
          "globally_unique",
          "promoted_max",
          "promoted_node_max",
          "master_max",
          "master_node_max");

  private final StartedResourceStore store;
  private final Holdings held = new Holdings();

  /** Loads the resources that a previous run of the service left running. */
  StartedResources(StartedResourceStore store) {
    this.store = store;
    store.load().forEach(held::put);
  }

  /**
   * Returns whether no resource is active on this node. Fence devices are ignored, because they
   * hold no state.
   */
  boolean isIdle() {
    return held.entries().stream()
        .noneMatch(each -> each.wasStarted() && Holdings.concernsService(each.origin()));
  }

  /** Returns whether the request's agent or parameters differ from those of the last start. */
  boolean differsFromStart(OperationRequest requested) {
    HeldResource known = held.entry(requested.resource());
    return known != null && known.wasStarted() && !hasSameDefinition(known.origin(), requested);
  }

  private static boolean hasSameDefinition(OperationRequest one, OperationRequest other) {
    return one.agent().equals(other.agent())
        && resourceParameters(one).equals(resourceParameters(other));
  }

  /** Makes a probe's definition the current one, and returns false if that cannot be stored. */
  boolean adopt(OperationRequest probe) {
    HeldResource entry = held.entry(probe.resource()).adopting(probe);
    boolean stored = keep(entry);
    if (stored) {
      held.put(entry);
    }
    return stored;
  }

  /**
   * Returns to an instance's former definition if it has one and the result would release it.
   *
   * @return the probe of that definition; null if the result can be recorded
   */
  OperationRequest revertIfReleased(OperationRequest request, OperationResult result) {
    HeldResource known = held.entry(request.resource());
    if (known == null
        || known.former().isEmpty()
        || Hold.after(known.hold(), request, result) != null) {
      return null;
    }
    held.put(known.reverted());
    return withStartParameters(request.withTask("monitor"));
  }

  /**
   * Returns whether a request lacks the definition of an OCF resource that is not active here. Its
   * agent must not be called, because without parameters it would fail or act on another instance.
   */
  boolean isUndefinedAndInactive(OperationRequest requested) {
    return requested.lacksDefinition()
        && requested.agent().standard().equals("ocf")
        && knownRequest(requested) == null;
  }

  /** Returns the request whose parameters apply to the running instance; null if there is none. */
  private OperationRequest knownRequest(OperationRequest requested) {
    HeldResource known = held.entry(requested.resource());
    // The parameters of a failed probe may be wrong, so they only replace missing ones.
    boolean missing =
        requested.withholdsParameters() || (requested.probes() && requested.lacksDefinition());
    return known != null && (known.wasStarted() || missing) ? known.origin() : null;
  }

  private static Map<String, String> resourceParameters(OperationRequest request) {
    Map<String, String> parameters = new HashMap<>(request.parameters());
    parameters.keySet().removeAll(OperationRequest.OPERATION_PARAMETERS);
    return parameters;
  }

  /**
   * Returns the request to execute. Operations that act on the running instance, such as stop, get
   * the parameters that the resource was started with.
   */
  OperationRequest effectiveRequest(OperationRequest requested) {
    return TASKS_USING_START_PARAMETERS.contains(requested.type()) || requested.lacksDefinition()
        ? withStartParameters(requested)
        : requested;
  }

  /**
   * Returns a recurring monitor with the definition of the last start; null if that is unchanged.
   * It keeps the operation's own parameters, without which it could miss a failure.
   */
  OperationRequest oldMonitor(OperationRequest monitor) {
    OperationRequest old = withStartParameters(monitor);
    Map<String, String> parameters = new HashMap<>(old.parameters());
    for (String name : monitor.meta().getOrDefault(GraphAction.OWN_PARAMETERS, "").split(" ", -1)) {
      parameters.compute(name, (own, value) -> monitor.parameters().get(own));
    }
    old = old.with(old.agent(), parameters, old.meta());
    return Holdings.concernsService(monitor) && !hasSameDefinition(old, monitor) ? old : null;
  }

  /** Returns the request with the agent and parameters that the resource was started with. */
  OperationRequest withStartParameters(OperationRequest requested) {
    OperationRequest known = knownRequest(requested);
    if (known == null) {
      return requested;
    }
    Map<String, String> parameters = new HashMap<>(requested.parameters());
    parameters.keySet().retainAll(OperationRequest.OPERATION_PARAMETERS);
    parameters.putAll(resourceParameters(known));
    parameters.computeIfAbsent("crm_feature_set", known.parameters()::get);
    Map<String, String> meta = new HashMap<>(requested.meta());
    for (String name : CLONE_META_ATTRIBUTES) {
      meta.computeIfAbsent(name, known.meta()::get);
    }
    return requested.with(known.agent(), parameters, meta);
  }

  /**
   * Stores an activation before the agent is called, because the service may not see its result. In
   * memory, only the result strengthens the hold.
   *
   * @throws IOException if the agent must not be called
   */
  void recordBegin(OperationRequest request) throws IOException {
    if (request.activates()) {
      Hold hold = Hold.of(request, null).mergedWith(holdOf(request));
      HeldResource entry =
          held.entryAfter(request, hold, request.startsInstance() || request.reserves());
      store.keep(entry);
      Hold before =
          Hold.possible(request.resource(), request.agent(), false).mergedWith(holdOf(request));
      held.put(entry.with(before));
    }
  }

  /** Updates the record with an operation's result, and returns the result to report. */
  OperationResult recordResult(OperationRequest request, OperationResult actual) {
    OperationResult result = effectiveResult(request, actual);
    HeldResource before = held.entry(request.resource());
    held.record(request, result);
    HeldResource after = held.entry(request.resource());
    if (after != null && (!after.equals(before) || request.type().isActivating())) {
      keep(after);
    } else if (after == null && before != null) {
      store.forget(request.resource());
    }
    return result;
  }

  private OperationResult effectiveResult(OperationRequest request, OperationResult result) {
    Hold.State state = holdOf(request) == null ? Hold.State.SUSPECTED : holdOf(request).state();
    boolean ends = request.is(Task.STOP) || request.is(Task.DEMOTE);
    if (ends && state == Hold.State.SUSPECTED && result.status() == ExecutionStatus.NOT_INSTALLED) {
      // Otherwise each node without the agent would be fenced for a failed stop.
      return OperationResult.done(ExitCode.OK);
    } else if (request.is(Task.STOP) && state == Hold.State.DOUBTFUL && result.cannotRun()) {
      return OperationResult.failed(result.exitCode(), result.status(), Holder.CANNOT_STOP);
    }
    return request.meta().containsKey(OperationRequest.RELEASED) && !result.showsActive()
        ? OperationResult.done(ExitCode.NOT_RUNNING)
        : result;
  }

  private Hold holdOf(OperationRequest request) {
    return held.get(request.resource());
  }

  private boolean keep(HeldResource entry) {
    try {
      store.keep(entry);
      return true;
    } catch (IOException e) {
      LOG.warn("Cannot record the state of '{}': {}", entry.hold().resource(), e.toString());
      return false;
    }
  }
}
