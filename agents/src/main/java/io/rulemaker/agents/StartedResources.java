package io.rulemaker.agents;

import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the agent and parameters that each resource was started with on this node, until it is
 * stopped. The resource may since have been changed in or removed from the configuration. A stop
 * with different parameters would find nothing to stop and report success, leaving the IP address
 * or file system active.
 *
 * <p>Callers must hold the lock of the owning {@link OperationRunner}.
 */
final class StartedResources {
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
  private final Map<String, OperationRequest> started = new LinkedHashMap<>();

  /**
   * The last inconclusive operation, such as a failed probe, of each resource that was not started
   * here. Its parameters may be wrong, so they are used only for a probe that has none, and in
   * place of withheld ones.
   */
  private final Map<String, OperationRequest> suspected = new HashMap<>();

  /** Resources that are being started and were not previously known to be active. */
  private final Set<String> firstStarts = new HashSet<>();

  /** Loads the resources that a previous run of the service left running. */
  StartedResources(StartedResourceStore store) {
    this.store = store;
    store.load().forEach(each -> started.put(each.resource(), each));
  }

  /** Returns the start request of every resource that has not been stopped since. */
  List<OperationRequest> all() {
    return List.copyOf(started.values());
  }

  /**
   * Returns whether no resource is active on this node. Fence devices are ignored, because they
   * hold no state.
   */
  boolean isIdle() {
    return started.values().stream().allMatch(each -> each.agent().standard().equals("stonith"));
  }

  /** Returns whether the request's agent or parameters differ from those of the last start. */
  boolean differsFromStart(OperationRequest requested) {
    OperationRequest known = started.get(requested.resource());
    return known != null
        && !(known.agent().equals(requested.agent())
            && resourceParameters(known).equals(resourceParameters(requested)));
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
    OperationRequest known = started.get(requested.resource());
    return known == null
            && (requested.withholdsParameters()
                || (requested.probes() && requested.lacksDefinition()))
        ? suspected.get(requested.resource())
        : known;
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

  /** Returns whether an operation starts an instance here, and so replaces the recorded start. */
  static boolean startsInstance(OperationRequest request) {
    return request.is(Task.START) || request.is(Task.MIGRATE_FROM);
  }

  /** Records a start before the agent is called, because even a failed start may have effects. */
  void recordBegin(OperationRequest request) {
    if (startsInstance(request)) {
      if (!started.containsKey(request.resource())) {
        firstStarts.add(request.resource());
      }
      keep(request);
    }
  }

  /**
   * Returns the result to report. A stop or demote counts as successful if the agent is not
   * installed and the resource was never started here. Otherwise each node without the agent would
   * be fenced for a failed stop.
   */
  OperationResult effectiveResult(OperationRequest request, OperationResult result) {
    boolean ends = request.is(Task.STOP) || request.is(Task.DEMOTE);
    return ends && neverRan(result) && !started.containsKey(request.resource())
        ? OperationResult.done(ExitCode.OK)
        : result;
  }

  private static boolean neverRan(OperationResult result) {
    return result.status() == ExecutionStatus.NOT_INSTALLED;
  }

  /** Updates the record of started resources with an operation's result. */
  void recordResult(OperationRequest request, OperationResult result) {
    boolean done = result.status() == ExecutionStatus.DONE;
    boolean ok = done && result.exitCode() == ExitCode.OK;
    switch (request.type()) {
      case START, MIGRATE_FROM -> {
        if (firstStarts.remove(request.resource()) && neverRan(result)) {
          forget(request.resource());
        }
      }
      case STOP -> {
        if (ok) {
          forget(request.resource());
        }
      }
      case RELOAD, RELOAD_AGENT -> {
        if (ok) {
          keep(request);
        }
      }
      case MONITOR -> {
        if (request.probes() && result.exitCode() == ExitCode.NOT_RUNNING) {
          forget(request.resource());
        } else if (isActive(result) && !started.containsKey(request.resource())) {
          keep(request); // The resource was started outside this runner.
        }
      }
      default -> {}
    }
    if (request.is(Task.STOP) || request.probes()) {
      boolean absent = request.probes() ? isAbsent(result) : ok || neverRan(result);
      if (absent || started.containsKey(request.resource())) {
        suspected.remove(request.resource());
      } else {
        suspected.put(request.resource(), request);
      }
    }
  }

  /** Returns whether a probe found the resource active, whether healthy or not. */
  static boolean isActive(OperationResult result) {
    return result.status() == ExecutionStatus.DONE && ExitCode.isActive(result.exitCode());
  }

  /** Returns whether a probe found the resource stopped or its agent not installed. */
  static boolean isAbsent(OperationResult result) {
    return result.exitCode() == ExitCode.NOT_RUNNING || result.exitCode() == ExitCode.NOT_INSTALLED;
  }

  private void keep(OperationRequest request) {
    started.put(request.resource(), request);
    store.keep(request);
  }

  private void forget(String resource) {
    if (started.remove(resource) != null) {
      store.forget(resource);
    }
  }
}
