package io.rulemaker.analysis.survive;

import io.rulemaker.analysis.simulate.Injection;
import io.rulemaker.analysis.simulate.SimulationRequest;
import io.rulemaker.analysis.verify.RoleCheck;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.scheduler.config.OperationSettings;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.OnFail;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Enumerates the failure scenarios of services, and finds those that no monitor detects. */
final class ServiceFailures {
  private final Cluster cluster;
  private final Map<String, Set<String>> services;

  /** Maps each service to the instance to inject failures into, preferring a promoted instance. */
  private final Map<String, Primitive> running = new TreeMap<>();

  private final Map<String, String> unmonitored = new TreeMap<>();

  /** The services whose monitors all have {@code on-fail=ignore}. */
  private final Set<String> ignored = new HashSet<>();

  /** The interval of each service's monitor in ms, which selects the operation's on-fail. */
  private final Map<String, String> intervals = new HashMap<>();

  /**
   * Creates the scenarios for a cluster.
   *
   * @param services the nodes of each service
   */
  ServiceFailures(Cluster cluster, Map<String, Set<String>> services) {
    this.cluster = cluster;
    this.services = services;

    for (Primitive primitive : cluster.primitives()) {
      if (!primitive.seen.activeOn.isEmpty()) {
        String name = InstanceIds.stripInstanceNumber(primitive.id);
        running.merge(name, primitive, (one, next) -> isPromoted(next) ? next : one);
      }
    }
    Map<String, List<Element>> histories = histories(cluster.cib);
    running.forEach(
        (name, primitive) -> {
          String node = primitive.seen.activeOn.get(0).name;
          monitorInterval(primitive, histories.get(primitive.historyId() + "@" + node))
              .ifPresent(interval -> intervals.put(name, interval));
          if (services.containsKey(name) && !intervals.containsKey(name)) {
            unmonitored.put(
                name,
                new RoleCheck(cluster, primitive).monitorArguments(isPromoted(primitive), 11));
          } else if (services.containsKey(name) && ignoresFailure(primitive, intervals.get(name))) {
            ignored.add(name);
          }
        });
  }

  private boolean ignoresFailure(Primitive primitive, String intervalMs) {
    return OperationSettings.failureResponse(
                cluster,
                primitive,
                primitive.seen.activeOn.get(0),
                "monitor",
                Long.parseLong(intervalMs))
            .onFail()
        == OnFail.IGNORE;
  }

  private static boolean isPromoted(Primitive primitive) {
    return primitive.role() == Role.PROMOTED;
  }

  /**
   * Returns the interval of a recurring monitor for the current role, if the history has one.
   * Prefers a monitor whose failure is not ignored.
   */
  private Optional<String> monitorInterval(Primitive primitive, List<Element> history) {
    return history.stream()
        .filter(each -> "monitor".equals(each.get("operation")))
        .filter(each -> !"0".equals(each.get("interval", "0")))
        .filter(each -> !isPromoted(primitive) || !"0".equals(each.get("rc-code")))
        .map(each -> each.get("interval"))
        .min(Comparator.comparing(interval -> ignoresFailure(primitive, interval)));
  }

  private static Map<String, List<Element>> histories(Element cib) {
    Map<String, List<Element>> histories = new HashMap<>();
    for (Element state : cib.getOrCreateChild("status").children("node_state")) {
      for (Element history : state.descendants("lrm_resource")) {
        histories.put(history.id() + "@" + state.get("uname"), history.children());
      }
    }
    return histories;
  }

  /**
   * Returns the services without a monitor, whose failures would go undetected. Each service maps
   * to its arguments for {@code configure monitor}, such as {@code db:Promoted 11s}.
   */
  Map<String, String> unmonitored() {
    return unmonitored;
  }

  /** Returns advice if the cluster does not react to one of the failed services; otherwise null. */
  String adviceIfUnhandled(Collection<String> failed) {
    if (failed.stream().allMatch(this::isHandled)) {
      return null;
    }
    return failed.stream().anyMatch(unmonitored::containsKey)
        ? "add a monitor operation, because this failure is not detected"
        : "remove on-fail=ignore from the monitor, because this failure is not recovered";
  }

  /** Returns the node on which a service or its promoted role fails without any reaction. */
  Optional<String> nodeIfUnhandled(String service) {
    String name = service.split(" ")[0];
    return isHandled(name) ? Optional.empty() : Optional.of(nodeOf(name));
  }

  private String nodeOf(String service) {
    return running.get(service).seen.activeOn.get(0).name;
  }

  private boolean isHandled(String service) {
    return !unmonitored.containsKey(service) && !ignored.contains(service);
  }

  /** Returns the failure scenarios of all services. */
  List<FailureCase> all() {
    return services.keySet().stream().flatMap(name -> of(name).stream()).toList();
  }

  /**
   * Returns the failure scenarios of a service; none for a role, or if it is not running. If the
   * cluster never reacts to its failure, it gets only the "fails once" scenario.
   */
  List<FailureCase> of(String service) {
    if (service.contains(" ") || !services.containsKey(service)) {
      return List.of();
    }
    return isHandled(service)
        ? List.of(singleFailure(service), permanentFailure(service), hanging(service))
        : List.of(singleFailure(service));
  }

  private FailureCase singleFailure(String service) {
    return FailureCase.ofServices(
        "resource " + service + " fails once",
        withPromotedRole(service),
        Set.of(),
        isHandled(service)
            ? (cib, request) -> fail(service, cib, request)
            : FailureCase.NOTHING.effect());
  }

  private static Set<String> withPromotedRole(String service) {
    return Set.of(service, ServiceLocations.promoted(service));
  }

  /**
   * Creates the scenario in which a service can no longer run on its node. A failure on every node
   * is not a single failure, except for the connection to a remote node that loses power.
   */
  private FailureCase permanentFailure(String service) {
    boolean remote =
        cluster.nodes.stream().anyMatch(node -> node.remote && node.name.equals(service));
    String node = nodeOf(service);
    return new FailureCase(
        remote
            ? "node " + service + " loses power"
            : "resource " + service + " fails permanently on " + node,
        remote ? Set.of(service) : Set.of(),
        withPromotedRole(service),
        withPromotedRole(service),
        Set.of(),
        Set.of(),
        (cib, request) -> {
          fail(service, cib, request);
          if (remote) {
            failEverywhere(service + "_start_0", request);
          } else {
            request.failingOperations().add(service + "_start_0@" + node + "=1");
          }
        });
  }

  /** Creates the scenario in which a service fails and its stop hangs, so its node is fenced. */
  private FailureCase hanging(String service) {
    return FailureCase.ofServices(
        "resource " + service + " fails and its stop hangs",
        withPromotedRole(service),
        Set.of(EstimatedDurations.key(service, "stop")),
        (cib, request) -> {
          fail(service, cib, request);
          request.failingOperations().add(service + "_stop_0@" + nodeOf(service) + "=1");
        });
  }

  private void failEverywhere(String key, SimulationRequest request) {
    cluster.nodes.forEach(node -> request.failingOperations().add(key + "@" + node.name + "=1"));
  }

  private void fail(String service, Element cib, SimulationRequest request) {
    Primitive primitive = running.get(service);
    Node node = primitive.seen.activeOn.get(0);
    if (node.remote) {
      addRemoteNode(cib, node);
    }
    String monitor = primitive.historyId() + "_monitor_" + intervals.get(service);
    request.injections().of(Injection.OPERATION).add(monitor + "@" + node.name + "=7");
    if (isPromoted(primitive)) {
      // An agent cannot demote a service that has crashed, which counts as a second failure.
      request.failingOperations().add(failingDemotion(service, node.name));
    }
  }

  /**
   * Returns the specification of a demotion that finds its service stopped. A leader counts that as
   * a failure, but the simulator does so only for other exit codes than "not running".
   */
  static String failingDemotion(String service, String node) {
    return service + "_demote_0@" + node + "=" + ExitCode.ERROR;
  }

  /**
   * Adds a remote node to the nodes section. Otherwise, injecting a failure would create it as a
   * full cluster member.
   */
  private static void addRemoteNode(Element cib, Node node) {
    Element nodes = cib.getOrCreateChild("configuration").getOrCreateChild("nodes");
    if (nodes.child("node", "uname", node.name) == null) {
      nodes.add("node", node.id).set("uname", node.name).set("type", "remote");
    }
  }
}
