package io.rulemaker.scenarios.virtual;

import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The actual state of the simulated services, independent of the cluster status: where they run,
 * which faults are injected, and which invariants have been violated.
 */
public final class ActualState {
  /** The state of a service on a node. */
  public record Service(boolean promoted, int brokenWith) {
    public static final Service RUNNING = new Service(false, 0);
    public static final Service PROMOTED = new Service(true, 0);

    /** Returns whether the service is not broken. */
    public boolean healthy() {
      return brokenWith == 0;
    }

    /** Returns the exit code of a monitor operation on the service. */
    public int monitor() {
      return !healthy() ? brokenWith : promoted ? ExitCode.PROMOTED : ExitCode.OK;
    }
  }

  private final Map<String, Map<String, Service>> services = new TreeMap<>();
  private final Map<String, OperationRequest> starts = new LinkedHashMap<>();
  private final Map<String, Set<Long>> monitorIntervalsMs = new LinkedHashMap<>();
  private final List<AgentFault> faults = new ArrayList<>();
  private final List<String> violations = new ArrayList<>();

  /**
   * Returns whether an instance id belongs to the named resource, as {@code db:0} belongs to {@code
   * db}.
   */
  public static boolean isInstanceOfResource(String name, String instance) {
    return instance.equals(name)
        || (instance.startsWith(name + ":")
            && instance.substring(name.length() + 1).matches("\\d+"));
  }

  /** Applies an operation with no injected fault and returns the agent's result. */
  public OperationResult perform(OperationRequest request) {
    Service now = service(request.node(), request.resource());
    if (now != null && !isMeant(request)) {
      return OperationResult.done(missed(request));
    }
    switch (request.type()) {
      case START -> start(request);
      case STOP -> remove(request.node(), request.resource());
      case MONITOR -> {
        return OperationResult.done(now == null ? ExitCode.NOT_RUNNING : now.monitor());
      }
      case PROMOTE, DEMOTE -> {
        if (now == null) {
          return OperationResult.done(ExitCode.NOT_RUNNING);
        }
        put(request, request.is(Task.PROMOTE) ? Service.PROMOTED : Service.RUNNING);
      }
      case MIGRATE_FROM -> {
        remove(request.meta().getOrDefault("migrate_source", ""), request.resource());
        start(request);
      }
      default -> {} // migrate_to, notify, reload-agent …: no change
    }
    return OperationResult.done(ExitCode.OK);
  }

  /**
   * Returns whether a request addresses the running service, that is, uses the agent and parameters
   * that started it.
   */
  private boolean isMeant(OperationRequest request) {
    OperationRequest startRequest = starts.get(key(request.node(), request.resource()));
    return startRequest == null
        || request.task().startsWith("reload")
        || startRequest.isFor(request);
  }

  /**
   * Returns the exit code of an agent that does not find the running service. A stop appears to
   * succeed.
   */
  private int missed(OperationRequest request) {
    switch (request.type()) {
      case START, STOP, MIGRATE_FROM -> {
        violations.add(
            request.key()
                + " on "
                + request.node()
                + " was not for what runs there: that has another agent or other parameters, and"
                + " no operation will stop it");
        return ExitCode.OK;
      }
      default -> {
        return ExitCode.NOT_RUNNING;
      }
    }
  }

  /** Consumes a matching injected fault and returns its result, or null if there is none. */
  public OperationResult fault(OperationRequest request) {
    if (request.recurring()) {
      monitorIntervalsMs
          .computeIfAbsent(key(request.node(), request.resource()), k -> new TreeSet<>())
          .add(request.intervalMs());
    }
    for (int i = 0; i < faults.size(); i++) {
      AgentFault fault = faults.get(i);
      if (fault.times() != 0 && fault.concerns(request)) {
        faults.set(i, fault.times() < 0 ? fault : fault.once());
        if (fault.hangs()) {
          return OperationResult.failed(
              ExitCode.ERROR,
              ExecutionStatus.TIMEOUT,
              "the agent did not end within [" + request.timeoutMs() + " ms] and was killed");
        }
        return OperationResult.failed(fault.exitCode(), ExecutionStatus.DONE, fault.reason());
      }
    }
    return null;
  }

  /**
   * Starts a service. Records a violation if a non-clone resource is already running elsewhere.
   * Fence devices are exempt, because they are needed to fence the node on which they ran (F-18).
   */
  private void start(OperationRequest request) {
    boolean device = request.agent().standard().equals("stonith");
    if (!device && !request.meta().containsKey("clone_max")) {
      for (String node : nodesOf(request.resource())) {
        if (!node.equals(request.node())) {
          violations.add(
              "%s was started on %s while it was running on %s"
                  .formatted(request.resource(), request.node(), node));
        }
      }
    }
    put(request, Service.RUNNING);
  }

  private void put(OperationRequest request, Service service) {
    if (!request.agent().standard().equals("stonith")) {
      starts.put(key(request.node(), request.resource()), request);
    }
    place(request.node(), request.resource(), service);
  }

  /** Marks a service as running on a node. */
  public void place(String node, String resource, Service service) {
    services.computeIfAbsent(node, n -> new TreeMap<>()).put(resource, service);
  }

  private void remove(String node, String resource) {
    services.computeIfPresent(
        node,
        (name, running) -> {
          running.remove(resource);
          return running;
        });
    starts.remove(key(node, resource));
    monitorIntervalsMs.remove(key(node, resource));
  }

  /** Returns the service with exactly this name on a node; null if it does not run. */
  public Service service(String node, String resource) {
    return services.getOrDefault(node, Map.of()).get(resource);
  }

  /**
   * Breaks a service and returns the affected nodes.
   *
   * @param node the node, or null for every node on which it runs
   * @param exitCode the result that its monitor returns from now on; {@link ExitCode#NOT_RUNNING}
   *     if it has crashed
   */
  public Set<String> injectServiceFailure(String resource, String node, int exitCode) {
    Set<String> broken = new TreeSet<>();
    services.forEach(
        (place, running) -> {
          if (node == null || node.equals(place)) {
            for (String instance : List.copyOf(running.keySet())) {
              if (isInstanceOfResource(resource, instance)) {
                broken.add(place);
                running.put(instance, new Service(running.get(instance).promoted(), exitCode));
              }
            }
          }
        });
    broken.forEach(place -> services.get(place).values().removeIf(ActualState::isDead));
    return broken;
  }

  private static boolean isDead(Service service) {
    return service.brokenWith() == ExitCode.NOT_RUNNING;
  }

  /** Returns the longest monitor interval of a service, in ms, or 0 if it is not monitored. */
  public long longestMonitorIntervalMs(String resource, String node) {
    long longest = 0;
    for (Map.Entry<String, Set<Long>> entry : monitorIntervalsMs.entrySet()) {
      String[] parts = entry.getKey().split("\n");
      if (parts[0].equals(node) && isInstanceOfResource(resource, parts[1])) {
        for (long interval : entry.getValue()) {
          longest = Math.max(longest, interval);
        }
      }
    }
    return longest;
  }

  private static String key(String node, String resource) {
    return node + "\n" + resource;
  }

  /** Terminates all services on a node that lost power. */
  public void powerOff(String node) {
    services.remove(node);
    starts.keySet().removeIf(key -> key.startsWith(node + "\n"));
    monitorIntervalsMs.keySet().removeIf(key -> key.startsWith(node + "\n"));
  }

  /** Injects an agent fault. */
  public void arm(AgentFault fault) {
    faults.add(0, fault);
  }

  /**
   * Repairs services and agents.
   *
   * @param resource the resource, or null for all resources
   * @param node the node, or null for all nodes
   */
  public void repair(String resource, String node) {
    faults.removeIf(
        fault ->
            (resource == null || resource.equals(fault.resource()))
                && (node == null || fault.node() == null || node.equals(fault.node())));
    services.forEach(
        (place, running) -> {
          if (node == null || node.equals(place)) {
            running.replaceAll(
                (id, service) ->
                    resource == null || isInstanceOfResource(resource, id)
                        ? new Service(service.promoted(), 0)
                        : service);
          }
        });
  }

  /** Returns the nodes on which a resource is actually running, healthy or not. */
  public Set<String> nodesOf(String resource) {
    return nodes(resource, service -> true);
  }

  /** Returns the nodes on which a resource is actually promoted. */
  public Set<String> promotedNodesOf(String resource) {
    return nodes(resource, Service::promoted);
  }

  private Set<String> nodes(String resource, java.util.function.Predicate<Service> condition) {
    Set<String> nodes = new TreeSet<>();
    services.forEach(
        (node, running) ->
            running.forEach(
                (instance, service) -> {
                  if (isInstanceOfResource(resource, instance) && condition.test(service)) {
                    nodes.add(node);
                  }
                }));
    return nodes;
  }

  /** Returns the services on a node. */
  public Set<String> servicesOn(String node) {
    return services.getOrDefault(node, Map.of()).keySet();
  }

  /** Returns and clears the invariant violations recorded since the last call. */
  public List<String> drainViolations() {
    List<String> taken = List.copyOf(violations);
    violations.clear();
    return taken;
  }

  /** Records an invariant violation. */
  public void violated(String what) {
    violations.add(what);
  }
}
