package io.rulemaker.analysis.survive;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationTree;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Options;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Partitions the resources of a cluster into parts that are not connected by any constraint. A
 * failure in one part does not affect the others, so only the affected parts need to be simulated.
 * Each part is named after one of its resources.
 */
final class IndependentParts {

  private final Element cib;
  private final boolean singlePart;
  private final boolean ignoresBalancing;
  private final DisjointSets sets = new DisjointSets();
  private final Map<String, Set<String>> onNodes = new HashMap<>();
  private final Map<String, List<String>> services = new HashMap<>();
  private final Set<String> devices = new HashSet<>();
  private final Set<String> attributeWriters = new HashSet<>();
  private final Set<String> all = new TreeSet<>();

  /** The part of each top-level resource, constraint and resource history in the CIB. */
  private final Map<Element, String> owners = new HashMap<>();

  /** See {@link #precedingLoad}; by part. */
  private final Map<String, Map<String, Integer>> precedingLoads = new HashMap<>();

  /**
   * Computes the parts of a cluster.
   *
   * @param cluster the cluster after scheduling
   * @param cib the CIB that it was observed from; it must not be modified afterwards
   * @param running the running services
   * @param together groups of resources that affect each other without a constraint
   * @param ignoresBalancing whether to keep parts separate although a move in one of them can move
   *     the services of another one to balance the load; see {@link #balancesLoad}
   */
  IndependentParts(
      Cluster cluster,
      Element cib,
      Collection<String> running,
      Collection<List<String>> together,
      boolean ignoresBalancing) {
    this.cib = cib;
    this.singlePart = isCoupled(cluster) || (!ignoresBalancing && balancesLoad(cluster));
    this.ignoresBalancing = ignoresBalancing;
    Element configuration = cib.getOrCreateChild("configuration");
    for (Element top : configuration.getOrCreateChild("resources").children()) {
      top.walk(child -> connect(top.id(), child.get("template")));
      top.findAll(ConfigurationTree::isResource).forEach(child -> connect(top.id(), child.id()));
      connect(singlePart ? "" : top.id(), top.id());
    }
    for (Element tag : configuration.getOrCreateChild("tags").children()) {
      tag.children().forEach(child -> connect(tag.id(), child.id()));
    }
    for (Element constraint : configuration.getOrCreateChild("constraints").children()) {
      sets.connect(named(constraint));
    }
    together.forEach(sets::connect);
    for (Resource top : cluster.resources) {
      for (Primitive primitive : top.primitives()) {
        if (primitive.config.fenceDevice()) {
          devices.add(part(top.id));
          continue;
        }
        all.add(part(top.id));
        if (AgentAttributes.areSetBy(primitive.config.agent().type())) {
          attributeWriters.add(part(top.id));
        }
        for (Node node : primitive.seen.activeOn) {
          onNodes.computeIfAbsent(node.name, key -> new HashSet<>()).add(part(top.id));
        }
      }
    }
    for (String name : running) {
      String part = part(name.split(" ")[0]);
      services.computeIfAbsent(part, key -> new ArrayList<>()).add(name);
    }
    for (Element history : cib.getOrCreateChild("status").descendants("lrm_resource")) {
      owners.put(history, part(singlePart ? "" : InstanceIds.stripInstanceNumber(history.id())));
    }
    configuration.childrenOf("resources").forEach(top -> owners.put(top, part(top.id())));
    for (Element constraint : configuration.childrenOf("constraints")) {
      named(constraint).stream().findFirst().ifPresent(id -> owners.put(constraint, part(id)));
    }
    if (ignoresBalancing) {
      countPrecedingLoads(cluster);
    }
    sets.compress();
  }

  /** The scheduler assigns resources in this order. Every excerpt has the fence devices. */
  private void countPrecedingLoads(Cluster cluster) {
    Map<String, Integer> counts = new HashMap<>();
    cluster.nodes.stream().filter(Node::available).forEach(node -> counts.put(node.name, 0));
    for (Resource top : cluster.resources) {
      if (!devices.contains(part(top.id))) {
        int least = counts.values().stream().min(Integer::compare).orElse(0);
        counts.replaceAll((node, count) -> count - least);
        precedingLoads.putIfAbsent(part(top.id), Map.copyOf(counts));
        top.primitives().stream()
            .map(primitive -> primitive.placement.assigned())
            .filter(Objects::nonNull)
            .forEach(node -> counts.computeIfPresent(node.name, (name, count) -> count + 1));
      }
    }
  }

  /**
   * Returns how many more resources than on the least loaded node are assigned to each node before
   * the part of a service. That decides ties between nodes. Empty unless balancing is ignored.
   */
  Map<String, Integer> precedingLoad(String service) {
    return precedingLoads.getOrDefault(part(service.split(" ")[0]), Map.of());
  }

  /** Returns the {@link #precedingLoad} of a failed service if an excerpt omits other parts. */
  Map<String, Integer> omittedLoad(FailureCase failure, Set<String> retained) {
    return retained.containsAll(all)
        ? Map.of()
        : failure.failed().stream().findAny().map(this::precedingLoad).orElse(Map.of());
  }

  /** Returns whether any service of a scheduled cluster may move just to balance the load. */
  static boolean balancesLoad(Cluster cluster) {
    return cluster.primitives().stream().anyMatch(IndependentParts::movesForBalance);
  }

  /** Returns whether any resource may stop any other, so that all of them form a single part. */
  static boolean isCoupled(Cluster cluster) {
    Element configuration = cluster.cib.getOrCreateChild("configuration");
    return cluster.policies.user().isPresent()
        || cluster.options().placementStrategy != Options.Placement.DEFAULT
        || cluster.nodes.stream().anyMatch(node -> node.remote)
        || !configuration.findAll(IndependentParts::isOnFailStandby).isEmpty();
  }

  /**
   * Matches {@code on-fail=standby}, which moves all resources off a node when one resource fails.
   */
  private static boolean isOnFailStandby(Element element) {
    return "standby".equals(element.get("on-fail"))
        || "on-fail".equals(element.get("name")) && "standby".equals(element.get("value"));
  }

  /**
   * Returns whether a service may move just to balance the load, because its node ties with another
   * node at score 0.
   */
  private static boolean movesForBalance(Primitive primitive) {
    Node chosen = primitive.placement.assigned();
    NodeTable table = primitive.placement.allowed();
    return ServiceLocations.isService(primitive)
        && chosen != null
        && primitive.placement.assignedScore() == 0
        && table.present().stream()
            .filter(node -> node != chosen && node.available())
            .anyMatch(node -> table.score(node) == 0);
  }

  /**
   * Returns the resources, tags and templates that a constraint names; empty if it uses a resource
   * pattern.
   */
  static List<String> named(Element constraint) {
    List<String> names = new ArrayList<>();
    constraint.walk(
        child -> {
          if (child.is("resource_ref")) {
            names.add(child.id());
          }
          ConfigurationTree.RESOURCE_ATTRIBUTES.stream()
              .map(child::get)
              .filter(name -> name != null)
              .forEach(names::add);
        });
    return names;
  }

  private void connect(String one, String other) {
    if (other != null) {
      sets.connect(one, other);
    }
  }

  /** Returns the name of the part that contains an id, which is the id's union-find root. */
  private String part(String id) {
    return sets.root(id);
  }

  /** Returns the parts that a failure affects directly. */
  Set<String> partsAffectedBy(FailureCase failure) {
    if (singlePart || failure.affectedNodes().contains(FailureCase.EVERYWHERE)) {
      return all; // Any service may be affected, even if only a fence device has to move.
    }
    Set<String> affected = on(failure.nodes());
    affected.addAll(on(failure.affectedNodes()));
    failure.failed().forEach(name -> affected.add(part(name.split(" ")[0])));
    return affected;
  }

  /** Returns whether the placement of a resource can affect any of the given services. */
  boolean mayAffect(String resource, Collection<String> others) {
    String part = part(resource);
    return devices.contains(part)
        || attributeWriters.contains(part)
        || others.stream().anyMatch(name -> part.equals(part(name.split(" ")[0])));
  }

  /** Returns the parts that have services on any of the given nodes. */
  Set<String> on(Collection<String> nodes) {
    Set<String> parts = new TreeSet<>();
    nodes.forEach(node -> parts.addAll(onNodes.getOrDefault(node, Set.of())));
    return parts;
  }

  Set<String> all() {
    return all;
  }

  /** Returns the running services in the given parts. */
  List<String> services(Set<String> parts) {
    return parts.stream()
        .flatMap(part -> services.getOrDefault(part, List.of()).stream())
        .sorted()
        .toList();
  }

  /** Returns a copy of the CIB that contains only the given parts and the fence devices. */
  Element excerpt(Set<String> parts) {
    Element excerpt = copy(cib, FailureCase.union(parts, devices));
    if (ignoresBalancing) {
      pinFenceDevices(excerpt);
    }
    return excerpt;
  }

  /** The omitted load would move a device that the scheduler assigns before that load. */
  private static void pinFenceDevices(Element excerpt) {
    for (Element top : excerpt.getOrCreateChild("configuration").childrenOf("resources")) {
      if (top.is("primitive") && "stonith".equals(top.get("class"))) {
        top.add("meta_attributes", top.id() + "-pinned")
            .addPair(top.id() + "-pinned-stickiness", "resource-stickiness", "1");
      }
    }
  }

  private Element copy(Element element, Set<String> retained) {
    Element copy = element.copyWithoutChildren();
    for (Element child : element.children()) {
      String part = owners.get(child);
      if (part == null || retained.contains(part)) {
        copy.add(copy(child, retained));
      }
    }
    return copy;
  }
}
