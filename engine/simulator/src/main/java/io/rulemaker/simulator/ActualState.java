package io.rulemaker.simulator;

import static java.util.stream.Collectors.toCollection;

import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The actual state of the simulated services, independent of the cluster status: where they run,
 * which faults are injected, and which invariants have been violated.
 */
public final class ActualState {
  /** A service on a node. {@code brokenWith} is the exit code of its failure, or 0 if healthy. */
  public record Service(boolean promoted, int brokenWith) {
    public static final Service RUNNING = new Service(false, 0);
    public static final Service PROMOTED = new Service(true, 0);

    public boolean healthy() {
      return brokenWith == 0;
    }

    /** Returns the exit code of a monitor operation on the service. */
    public int monitor() {
      return !healthy() ? brokenWith : promoted ? ExitCode.PROMOTED : ExitCode.OK;
    }
  }

  /** A resource or clone instance on a node. */
  private record Key(String node, String resource) {
    Key(OperationRequest request) {
      this(request.node(), request.resource());
    }

    /**
     * Returns whether this key refers to the given resource and node. A null argument is a
     * wildcard.
     */
    boolean matches(String otherResource, String otherNode) {
      return (otherNode == null || otherNode.equals(node))
          && (otherResource == null || isInstanceOfResource(otherResource, resource));
    }
  }

  private final Map<Key, Service> services = new HashMap<>();
  private final Map<Key, OperationRequest> starts = new HashMap<>();
  private final Map<Key, Long> longestMonitorIntervalsMs = new HashMap<>();

  /** The start that a leader has last dispatched for each service, oldest first. */
  private final Map<Key, OperationRequest> dispatchedStarts = new LinkedHashMap<>();

  /** The start delays of the monitors that have not run yet. */
  private final Map<Key, Long> monitorDelaysMs = new HashMap<>();

  /** The nodes that a device has fenced from the shared storage. A reboot does not change this. */
  private final Set<String> withoutStorage = new HashSet<>();

  private Predicate<String> needsStorage = resource -> false;

  private final List<AgentFault> faults = new ArrayList<>();
  private final List<Violation> violations = new ArrayList<>();

  /**
   * A violated safety property.
   *
   * @param resource the resource that is active on too many nodes; null for other violations
   * @param promoted whether that concerns its promoted role
   */
  public record Violation(String text, String resource, boolean promoted) {
    public boolean isSplitBrain() {
      return resource != null;
    }
  }

  /**
   * Returns whether an id refers to the named resource or to one of its clone instances, such as
   * {@code db:0}.
   */
  public static boolean isInstanceOfResource(String name, String instance) {
    return instance.equals(name) || InstanceIds.stripInstanceNumber(instance).equals(name);
  }

  /** Applies an operation with no injected fault and returns the agent's result. */
  public OperationResult perform(OperationRequest request) {
    OperationResult result = apply(request);
    boolean usesStorage =
        needsStorage.test(InstanceIds.stripInstanceNumber(request.resource()))
            && !request.agent().standard().equals("stonith")
            && (request.is(Task.MONITOR) || request.type().activatesLocally());
    return usesStorage && !canWrite(request.node()) && ExitCode.isHealthy(result.exitCode())
        ? OperationResult.failed(ExitCode.ERROR, ExecutionStatus.DONE, "no access to the storage")
        : result;
  }

  private OperationResult apply(OperationRequest request) {
    Service now = service(request.node(), request.resource());
    if (now != null && !targetsRunningService(request)) {
      return OperationResult.done(exitCodeWithoutService(request));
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
        if (request.is(Task.PROMOTE)) {
          checkPromoted(request);
        }
      }
      case MIGRATE_FROM -> {
        remove(request.meta().getOrDefault("migrate_source", ""), request.resource());
        start(request);
      }
      default -> {} // Other tasks, such as notify, change nothing.
    }
    return OperationResult.done(ExitCode.OK);
  }

  /** Returns whether a request uses the agent and parameters that started the service. */
  private boolean targetsRunningService(OperationRequest request) {
    OperationRequest startRequest = starts.get(new Key(request));
    return startRequest == null
        || request.task().startsWith("reload")
        || withoutOwnParameters(startRequest, request)
            .isFor(withoutOwnParameters(request, request));
  }

  /** Removes the parameters that belong to a monitor, such as {@code OCF_CHECK_LEVEL}. */
  private static OperationRequest withoutOwnParameters(
      OperationRequest request, OperationRequest monitor) {
    String own = monitor.meta().get(GraphAction.OWN_PARAMETERS);
    if (own == null) {
      return request;
    }
    Map<String, String> parameters = new HashMap<>(request.parameters());
    parameters.keySet().removeAll(List.of(own.split(" ", -1)));
    return request.with(request.agent(), parameters, request.meta());
  }

  /**
   * Returns the exit code of an operation whose agent or parameters do not match the running
   * service. A start, stop or migration reports success but is recorded as a violation; any other
   * operation reports "not running".
   */
  private int exitCodeWithoutService(OperationRequest request) {
    if (!request.is(Task.START) && !request.is(Task.STOP) && !request.is(Task.MIGRATE_FROM)) {
      return ExitCode.NOT_RUNNING;
    }
    violated(
        "%s on %s did not use the agent and parameters of the running service, so no operation"
                .formatted(request.key(), request.node())
            + " will stop it");
    return ExitCode.OK;
  }

  /**
   * Triggers the injected fault that matches a request, and returns the failed result. Returns null
   * if no fault matches.
   */
  public OperationResult fault(OperationRequest request) {
    if (request.recurring()) {
      longestMonitorIntervalsMs.merge(new Key(request), request.intervalMs(), Math::max);
      monitorDelaysMs.remove(new Key(request), request.startDelayMs());
    }
    for (int i = 0; i < faults.size(); i++) {
      AgentFault fault = faults.get(i);
      if (fault.times() != 0 && fault.matches(request)) {
        faults.set(i, fault.times() < 0 ? fault : fault.withOneFewer());
        if (fault.hangs()) {
          return timedOut(request);
        }
        return OperationResult.failed(fault.exitCode(), ExecutionStatus.DONE, fault.reason());
      }
    }
    return null;
  }

  /** Returns the result of an operation whose agent hangs. */
  static OperationResult timedOut(OperationRequest request) {
    String reason = "the agent did not exit within " + request.timeoutMs() + " ms and was killed";
    return OperationResult.failed(ExitCode.ERROR, ExecutionStatus.TIMEOUT, reason);
  }

  /**
   * Starts a service. Records a violation if a non-clone resource is already running elsewhere.
   * Fence devices are exempt, because a device may have to start on a second node in order to fence
   * the first (F-18).
   */
  private void start(OperationRequest request) {
    boolean device = request.agent().standard().equals("stonith");
    if (!device && !request.meta().containsKey("clone_max")) {
      for (String node : nodesOf(request.resource())) {
        if (conflicts(request.node(), node) && !wasClonedSince(request, node)) {
          String text =
              "%s was started on %s while it was running on %s"
                  .formatted(request.resource(), request.node(), node);
          violations.add(new Violation(text, request.resource(), false));
        }
      }
    }
    put(request, Service.RUNNING);
  }

  /** Records that a leader has sent an operation to its node. */
  void dispatched(OperationRequest request) {
    if (request.is(Task.START)) {
      dispatchedStarts.remove(new Key(request));
      dispatchedStarts.put(new Key(request), request);
    }
  }

  /** Returns whether a second instance of a clone has overtaken a start that was on its way. */
  private boolean wasClonedSince(OperationRequest start, String other) {
    return start.is(Task.START)
        && dispatchedStarts.entrySet().stream()
            .dropWhile(each -> !each.getKey().equals(new Key(start)))
            .filter(each -> each.getKey().matches(start.resource(), other))
            .anyMatch(each -> Integers.parse(each.getValue().meta().get("clone_max"), 1) > 1);
  }

  /** Records a violation if a clone has more promoted instances than it allows. */
  private void checkPromoted(OperationRequest request) {
    String resource = InstanceIds.stripInstanceNumber(request.resource());
    Set<String> others = promotedNodesOf(resource);
    others.removeIf(other -> !conflicts(request.node(), other));
    if (others.size() >= promotedMax(request)) {
      String text =
          "%s was promoted on %s while it was promoted on %s"
              .formatted(resource, request.node(), String.join(", ", others));
      violations.add(new Violation(text, resource, true));
    }
  }

  /** Returns whether two different nodes can both write to the shared storage. */
  public boolean conflicts(String node, String other) {
    return !node.equals(other) && canWrite(node) && canWrite(other);
  }

  /** Returns whether a node has access to the storage that all services share. */
  public boolean canWrite(String node) {
    return !withoutStorage.contains(node);
  }

  /**
   * Makes starts, promotions and monitors fail on nodes that cannot write to the storage.
   *
   * @param resources selects the primitives that use the storage, by ID
   */
  public void requireStorage(Predicate<String> resources) {
    needsStorage = resources;
  }

  /** Fences a node from the storage. Its services keep running, but can do no harm. */
  public void revokeStorage(String node) {
    withoutStorage.add(node);
  }

  /**
   * Unfences a node. Records a violation if it still runs a service that was recovered elsewhere.
   */
  public void grantStorage(String node) {
    if (!withoutStorage.remove(node)) {
      return;
    }
    for (String instance : servicesOn(node)) {
      OperationRequest start = starts.get(new Key(node, instance));
      boolean promoted = service(node, instance).promoted();
      if (start != null && (promoted || !start.meta().containsKey("clone_max"))) {
        String resource = InstanceIds.stripInstanceNumber(instance);
        Set<String> writers = promoted ? promotedNodesOf(resource) : nodesOf(resource);
        writers.removeAll(withoutStorage);
        if (writers.size() > promotedMax(start)) {
          String text =
              "%s was unfenced, so %s can write to the storage from %s"
                  .formatted(node, resource, String.join(" and ", writers));
          violations.add(new Violation(text, resource, promoted));
        }
      }
    }
  }

  private static int promotedMax(OperationRequest request) {
    return Integer.parseInt(request.meta().getOrDefault("promoted_max", "1"));
  }

  private void put(OperationRequest request, Service service) {
    if (!request.agent().standard().equals("stonith")) {
      starts.put(new Key(request), request);
    }
    place(request.node(), request.resource(), service);
  }

  /** Marks a service as running on a node. */
  public void place(String node, String resource, Service service) {
    services.put(new Key(node, resource), service);
  }

  /** Moves a running service to another node. */
  public void move(String resource, String source, String target) {
    place(target, resource, services.remove(new Key(source, resource)));
    starts.put(new Key(target, resource), starts.remove(new Key(source, resource)));
  }

  private void remove(String node, String resource) {
    Key key = new Key(node, resource);
    services.remove(key);
    starts.remove(key);
    longestMonitorIntervalsMs.remove(key);
    monitorDelaysMs.remove(key);
  }

  /** Returns the service with exactly this name on a node; null if it does not run. */
  public Service service(String node, String resource) {
    return services.get(new Key(node, resource));
  }

  /**
   * Breaks a service and returns the affected nodes.
   *
   * @param node the node, or null for every node on which the service runs
   * @param exitCode the exit code that the service's monitor returns from now on; {@link
   *     ExitCode#NOT_RUNNING} simulates a crash
   */
  public Set<String> injectServiceFailure(String resource, String node, int exitCode) {
    Set<String> broken = new TreeSet<>();
    for (Key key : find(resource, node)) {
      broken.add(key.node());
      if (exitCode == ExitCode.NOT_RUNNING) {
        services.remove(key);
      } else {
        services.put(key, new Service(services.get(key).promoted(), exitCode));
      }
    }
    return broken;
  }

  /** Returns the running instances of a resource on a node. A null argument is a wildcard. */
  private List<Key> find(String resource, String node) {
    return services.keySet().stream().filter(key -> key.matches(resource, node)).toList();
  }

  /** Records that a recurring operation will first run after its start delay. */
  public void scheduled(OperationRequest request) {
    monitorDelaysMs.merge(new Key(request), request.startDelayMs(), Math::max);
  }

  /** Returns how many more times the faults injected into a resource's monitors will occur. */
  public int pendingMonitorFaults(String resource) {
    return faults.stream()
        .filter(fault -> fault.resource().equals(resource) && fault.task().equals("monitor"))
        .mapToInt(AgentFault::times)
        .sum();
  }

  /**
   * Returns the longest interval or pending start delay among the monitors of a service, in ms, or
   * 0 if it is not monitored.
   */
  public long longestMonitorIntervalMs(String resource, String node) {
    return Stream.concat(
            longestMonitorIntervalsMs.entrySet().stream(), monitorDelaysMs.entrySet().stream())
        .filter(entry -> entry.getKey().matches(resource, node))
        .mapToLong(Map.Entry::getValue)
        .max()
        .orElse(0);
  }

  /** Terminates all services on a node that lost power. */
  public void powerOff(String node) {
    services.keySet().removeIf(key -> key.node().equals(node));
    starts.keySet().removeIf(key -> key.node().equals(node));
    longestMonitorIntervalsMs.keySet().removeIf(key -> key.node().equals(node));
    monitorDelaysMs.keySet().removeIf(key -> key.node().equals(node));
  }

  /** Injects an agent fault. */
  public void arm(AgentFault fault) {
    faults.add(0, fault);
  }

  /** Removes an agent fault that has no limit. */
  public void disarm(AgentFault fault) {
    faults.remove(fault);
  }

  /** Repairs services and agents. A null resource or node matches all resources or nodes. */
  public void repair(String resource, String node) {
    faults.removeIf(
        fault ->
            (resource == null || resource.equals(fault.resource()))
                && (node == null || fault.node() == null || node.equals(fault.node())));
    for (Key key : find(resource, node)) {
      services.put(key, new Service(services.get(key).promoted(), 0));
    }
  }

  /** Returns the nodes on which a resource is actually running, healthy or not. */
  public Set<String> nodesOf(String resource) {
    return nodes(resource, service -> true);
  }

  /** Returns the nodes on which a resource is actually promoted. */
  public Set<String> promotedNodesOf(String resource) {
    return nodes(resource, Service::promoted);
  }

  private Set<String> nodes(String resource, Predicate<Service> condition) {
    return new TreeSet<>(instancesOf(resource, condition));
  }

  /** Returns the node of each running instance of a resource that meets a condition, sorted. */
  public List<String> instancesOf(String resource, Predicate<Service> condition) {
    return find(resource, null).stream()
        .filter(key -> condition.test(services.get(key)))
        .map(Key::node)
        .sorted()
        .toList();
  }

  public Set<String> servicesOn(String node) {
    return find(null, node).stream().map(Key::resource).collect(toCollection(TreeSet::new));
  }

  /** Returns and clears the invariant violations recorded since the last call. */
  public List<Violation> drainViolations() {
    List<Violation> taken = List.copyOf(violations);
    violations.clear();
    return taken;
  }

  public void violated(String what) {
    violations.add(new Violation(what, null, false));
  }
}
