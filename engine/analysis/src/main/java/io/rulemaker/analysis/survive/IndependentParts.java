package io.rulemaker.analysis.survive;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Options;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Partitions the resources of a cluster into parts that are not connected by any constraint. A
 * failure in one part does not affect the others, so only the affected parts need to be simulated.
 * Each part is named after one of its resources.
 */
final class IndependentParts {
  private static final List<String> REFERENCE_ATTRIBUTES =
      List.of("rsc", "with-rsc", "first", "then");

  private final Element cib;
  private final boolean singlePart;
  private final Map<String, String> parents = new HashMap<>();
  private final Map<String, Set<String>> onNodes = new HashMap<>();
  private final Map<String, List<String>> services = new HashMap<>();
  private final Set<String> devices = new HashSet<>();
  private final Set<String> all = new TreeSet<>();

  /**
   * The children of the {@code <resources>} and {@code <constraints>} elements, grouped by part.
   */
  private final Map<Element, Members> members = new HashMap<>();

  /** The {@code <lrm_resource>} elements of each {@code <node_state>}, grouped by part. */
  private final Map<Element, Map<String, List<Element>>> histories = new HashMap<>();

  /**
   * Computes the parts of a cluster.
   *
   * @param cluster the cluster after scheduling
   * @param cib the CIB that it was observed from; it must not be modified afterwards
   * @param running the running services
   * @param together groups of resources that affect each other without a constraint
   */
  IndependentParts(
      Cluster cluster, Element cib, Collection<String> running, Collection<List<String>> together) {
    this.cib = cib;
    this.singlePart = isSinglePart(cluster);
    Element configuration = cib.getOrCreateChild("configuration");
    for (Element top : configuration.getOrCreateChild("resources").children()) {
      top.walk(child -> connect(top.id(), child.get("template")));
      top.walk(child -> connect(top.id(), resourceId(child)));
      connect(singlePart ? "" : top.id(), top.id());
    }
    for (Element tag : configuration.getOrCreateChild("tags").children()) {
      tag.children().forEach(child -> connect(tag.id(), child.id()));
    }
    for (Element constraint : configuration.getOrCreateChild("constraints").children()) {
      List<String> named = named(constraint);
      named.forEach(id -> connect(named.get(0), id));
    }
    together.forEach(names -> names.forEach(id -> connect(names.get(0), id)));
    for (Resource top : cluster.resources) {
      for (Primitive primitive : top.primitives()) {
        if (primitive.config.fenceDevice()) {
          devices.add(part(top.id));
          continue;
        }
        all.add(part(top.id));
        for (Node node : primitive.seen.activeOn) {
          onNodes.computeIfAbsent(node.name, key -> new HashSet<>()).add(part(top.id));
        }
      }
    }
    for (String name : running) {
      String part = part(name.split(" ")[0]);
      services.computeIfAbsent(part, key -> new ArrayList<>()).add(name);
    }
    for (Element state : cib.getOrCreateChild("status").children("node_state")) {
      histories.put(
          state,
          state.descendants("lrm_resource").stream()
              .collect(Collectors.groupingBy(this::partOfHistory)));
    }
    // Compress all paths now, so that concurrent lookups only read the map.
    List.copyOf(parents.keySet()).forEach(this::part);
    for (String section : List.of("resources", "constraints")) {
      Element element = configuration.getOrCreateChild(section);
      members.put(element, membersOf(element));
    }
  }

  /** Returns whether any resource may affect any other, so that all of them form a single part. */
  private static boolean isSinglePart(Cluster cluster) {

    Element configuration = cluster.cib.getOrCreateChild("configuration");
    return cluster.policies.user().isPresent()
        || cluster.options().placementStrategy != Options.Placement.DEFAULT
        || cluster.nodes.stream().anyMatch(node -> node.remote)
        || cluster.primitives().stream().anyMatch(IndependentParts::movesForBalance)
        || !configuration.findAll(IndependentParts::isOnFailStandby).isEmpty();
  }

  /**
   * Matches {@code on-fail=standby}, which moves all resources off a node when one resource fails.
   */
  private static boolean isOnFailStandby(Element element) {
    return "standby".equals(element.get("on-fail"))
        || "on-fail".equals(element.get("name")) && "standby".equals(element.get("value"));
  }

  private String partOfHistory(Element history) {
    return part(singlePart ? "" : InstanceIds.stripInstanceNumber(history.id()));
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

  private static String resourceId(Element element) {
    return switch (element.name()) {
      case "primitive", "group", "clone", "master", "bundle" -> element.id();
      default -> null;
    };
  }

  /**
   * Returns the resources, tags and templates that a constraint names; empty if it uses a resource
   * pattern.
   */
  private static List<String> named(Element constraint) {
    List<String> names = new ArrayList<>();
    constraint.walk(
        child -> {
          if (child.is("resource_ref")) {
            names.add(child.id());
          }
          REFERENCE_ATTRIBUTES.stream()
              .map(child::get)
              .filter(name -> name != null)
              .forEach(names::add);
        });
    return names;
  }

  private void connect(String one, String other) {
    if (other != null) {
      parents.put(part(one), part(other));
    }
  }

  /** Returns the name of the part that contains an id, which is the id's union-find root. */
  private String part(String id) {
    String last = id;
    for (String next = parents.get(last); next != null && !next.equals(last); ) {
      last = next;
      next = parents.get(last);
    }
    if (!last.equals(parents.getOrDefault(id, id))) {
      parents.put(id, last);
    }
    return last;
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

  /** Returns the parts that have services on any of the given nodes. */
  Set<String> on(Collection<String> nodes) {
    Set<String> parts = new TreeSet<>();
    nodes.forEach(node -> parts.addAll(onNodes.getOrDefault(node, Set.of())));
    return parts;
  }

  Set<String> devices() {
    return devices;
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
    Set<String> retained = new HashSet<>(parts);
    retained.addAll(devices);
    Element excerpt = cib.copyWithoutChildren();
    for (Element section : cib.children()) {
      Element copy = excerpt.add(section.copyWithoutChildren());
      for (Element child : section.children()) {
        if (members.containsKey(child)) {
          Element sectionCopy = copy.add(child.copyWithoutChildren());
          members.get(child).of(retained).forEach(one -> sectionCopy.add(one.copy()));
        } else {
          copy.add(child.is("node_state") ? state(child, retained) : child.copy());
        }
      }
    }
    return excerpt;
  }

  /**
   * Groups the elements of a section by part. An element that names no resource is in every part.
   */
  private Members membersOf(Element section) {
    Members members = new Members(new HashMap<>(), new HashMap<>());
    for (Element element : section.children()) {
      List<String> names =
          resourceId(element) == null && !element.is("template")
              ? named(element)
              : List.of(element.id());
      String part = names.isEmpty() ? Members.EVERY_PART : part(names.get(0));
      members.byPart().computeIfAbsent(part, key -> new ArrayList<>()).add(element);
      members.places().put(element, members.places().size());
    }
    return members;
  }

  /**
   * The elements of a section, grouped by part.
   *
   * @param places the position of each element in the section
   */
  private record Members(Map<String, List<Element>> byPart, Map<Element, Integer> places) {
    static final String EVERY_PART = "*";

    /** Returns the elements of the given parts in their original order. */
    List<Element> of(Set<String> parts) {
      return Stream.concat(Stream.of(EVERY_PART), parts.stream())
          .flatMap(part -> byPart.getOrDefault(part, List.of()).stream())
          .sorted(Comparator.comparing(places::get))
          .toList();
    }
  }

  private Element state(Element state, Set<String> retained) {
    Element copy = state.copyWithoutChildren();
    for (Element child : state.children()) {
      if (child.is("lrm")) {
        Element resources = copy.add(child.copyWithoutChildren()).add(new Element("lrm_resources"));
        Map<String, List<Element>> ofNode = histories.get(state);
        retained.forEach(
            part -> ofNode.getOrDefault(part, List.of()).forEach(one -> resources.add(one.copy())));
      } else {
        copy.add(child.copy());
      }
    }
    return copy;
  }
}
