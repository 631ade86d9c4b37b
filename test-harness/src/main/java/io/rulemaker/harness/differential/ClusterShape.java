package io.rulemaker.harness.differential;

import com.google.common.collect.Streams;
import com.google.common.graph.Traverser;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.NameValueBlocks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Detects the features of a CIB that cause known differences from {@code crm_simulate}. */
final class ClusterShape {
  private final LocalDecisionFacts own;
  private boolean inquorate;
  private boolean remoteNodes;
  private final Map<String, Element> resources = new HashMap<>();
  private final Map<String, String> properties = new HashMap<>();
  private final List<Colocation> colocations = new ArrayList<>();

  private final Set<String> joining = new HashSet<>();
  private final Set<String> active = new HashSet<>();
  private final Set<String> nodesInMaintenance = new HashSet<>();
  private final Set<String> recordedInMaintenance = new HashSet<>();
  private final Map<String, Map<String, Integer>> capacities = new HashMap<>();

  ClusterShape(Element cib) {
    this.own = new LocalDecisionFacts(cib);
    cib.walk(this::read);
  }

  /** Returns a resource id without its instance number. */
  static String withoutInstance(String id) {
    return id.replaceFirst(":\\d+$", "");
  }

  private void read(Element element) {
    switch (element.name()) {
      case "cib" -> inquorate = List.of("0", "false").contains(element.get("have-quorum", "0"));
      case "node_state" -> {
        // in_ccm is "true" or, in newer releases, the time at which the node joined.
        boolean present = element.get("in_ccm", "").matches("true|[1-9]\\d*");
        if (present && !"member".equals(element.get("join"))) {
          joining.add(element.get("uname", ""));
        }
      }
      case "lrm_resource" -> {
        remoteNodes |= "remote".equals(element.get("type"));
        if (element.children().stream().anyMatch(ClusterShape::indicatesActive)) {
          active.add(activity(nodeOf(element), element.id()));
        }
        if (nodesInMaintenance.contains(nodeOf(element))) {
          recordedInMaintenance.add(withoutInstance(element.id()));
        }
      }
      case "node" -> capacities.put(element.get("uname", ""), capacity(element));
      case "primitive", "group", "clone", "bundle" -> {
        resources.put(element.id(), element);
        remoteNodes |= "remote".equals(element.get("type"));
      }
      case "nvpair" -> {
        if ("maintenance".equals(element.get("name"))
            && element.parent().is("instance_attributes")) {
          nodesInMaintenance.add(nodeOf(element));
        }
        if (element.parent().is("cluster_property_set")) {
          properties.put(element.get("name"), element.get("value"));
        }
      }
      case "rsc_colocation" -> colocations.add(new Colocation(element));
      default -> {}
    }
  }

  boolean hasProperty(String name, String value) {
    return value.equals(properties.get(name));
  }

  private static String activity(String node, String resource) {
    return node + " " + resource;
  }

  /** Returns the name of the node that an element of the nodes or status section belongs to. */
  private static String nodeOf(Element element) {
    return selfAndAncestors(element)
        .filter(at -> at.is("node") || at.is("node_state"))
        .findFirst()
        .map(node -> node.get("uname", ""))
        .orElse("");
  }

  /**
   * Returns an element and its ancestors, innermost first, or an empty stream if the element is
   * null.
   */
  private static Stream<Element> selfAndAncestors(Element element) {
    return Stream.iterate(element, Objects::nonNull, Element::parent);
  }

  private static Map<String, Integer> capacity(Element node) {
    Map<String, Integer> capacity = new HashMap<>();
    for (Element block : node.children("utilization")) {
      for (Element pair : block.children("nvpair")) {
        capacity.put(pair.get("name"), Integer.parseInt(pair.get("value").replaceAll("\\D", "")));
      }
    }
    return capacity;
  }

  /** Returns whether a resource has operation history on a node that is in maintenance. */
  boolean isRecordedInMaintenance(String id) {
    return recordedInMaintenance.contains(id);
  }

  /** Returns whether a resource is part of a mandatory colocation. */
  boolean hasMandatoryColocation(String id) {
    return colocations.stream()
        .anyMatch(each -> each.isMandatory() && each.anyResource(id::equals));
  }

  private boolean isPrimary(String id) {
    return colocations.stream().anyMatch(colocation -> colocation.primaries().contains(id));
  }

  boolean hasCapacities() {
    return capacities.values().stream().anyMatch(capacity -> !capacity.isEmpty());
  }

  /**
   * Returns whether two nodes have different capacities but compare as equal, because each one is
   * larger in the same number of utilization attributes.
   */
  boolean hasCapacityTie() {
    List<Map<String, Integer>> all = new ArrayList<>(capacities.values());
    return all.stream()
        .anyMatch(a -> all.stream().anyMatch(b -> !a.equals(b) && compareCapacities(a, b) == 0));
  }

  private static int compareCapacities(Map<String, Integer> a, Map<String, Integer> b) {
    Set<String> names = new HashSet<>(a.keySet());
    names.addAll(b.keySet());
    return names.stream()
        .mapToInt(name -> Integer.compare(a.getOrDefault(name, 0), b.getOrDefault(name, 0)))
        .sum();
  }

  /**
   * Returns whether Rulemaker's scheduler makes more than one attempt to place an instance of the
   * given resource.
   */
  boolean isRetried(String id) {
    return own.retried().contains(id);
  }

  /** Returns whether {@link #isRetried} is true for any instance of the given clone or bundle. */
  boolean hasRetriedInstance(String id) {
    return isClone(id)
        ? resources.get(id).children().stream().map(Element::id).anyMatch(this::isRetried)
        : isBundle(id) && own.retried().stream().anyMatch(tried -> isContainerOf(id, tried));
  }

  boolean isClone(String id) {
    return is(id, "clone");
  }

  boolean hasClones() {
    return resources.values().stream().anyMatch(resource -> resource.is("clone"));
  }

  boolean isGroup(String id) {
    return is(id, "group");
  }

  boolean isBundle(String id) {
    return is(id, "bundle");
  }

  /** Returns whether a resource is a group, clone or bundle, or an instance of a cloned group. */
  boolean isCollective(String id) {
    String plain = withoutInstance(id);
    return resources.containsKey(plain) && !is(plain, "primitive");
  }

  boolean isInClone(String id) {
    return selfAndAncestors(resources.get(id)).skip(1).anyMatch(at -> at.is("clone"));
  }

  private static boolean indicatesActive(Element operation) {
    return !"7".equals(operation.get("rc-code")) && !"stop".equals(operation.get("operation"));
  }

  /** Returns whether a node is connected but not yet a member. */
  boolean isJoining(String node) {
    return joining.contains(node);
  }

  /** Returns whether a resource is a member of a group, including a cloned group. */
  boolean isInGroup(String id) {
    return resources.containsKey(id) && resources.get(id).parent().is("group");
  }

  /** Returns whether a group member is active on a node where an earlier member is not. */
  boolean isActiveBeforePredecessor(String id) {
    return isInGroup(id)
        && active.stream()
            .filter(entry -> entry.endsWith(activity("", id)))
            .anyMatch(entry -> lacksActivePredecessor(id, entry.substring(0, entry.indexOf(' '))));
  }

  private boolean lacksActivePredecessor(String id, String node) {
    return members(id).stream()
        .takeWhile(member -> !member.id().equals(id))
        .anyMatch(member -> !active.contains(activity(node, member.id())));
  }

  /**
   * Returns whether a resource is, or belongs to, a bundle that other resources are colocated with.
   */
  boolean isPartOfPrimaryBundle(String id) {
    return resources.values().stream()
        .anyMatch(
            resource ->
                resource.is("bundle")
                    && isPrimary(resource.id())
                    && (id.equals(resource.id())
                        || id.startsWith(resource.id() + "-")
                        || resource.children("primitive").stream()
                            .anyMatch(inner -> inner.id().equals(id))));
  }

  /** Returns whether a resource runs inside the containers of a bundle. */
  boolean isInBundle(String id) {
    return resources.containsKey(id) && resources.get(id).parent().is("bundle");
  }

  /** Returns whether a resource is a container of a bundle. */
  boolean isContainer(String id) {
    return resources.values().stream()
        .anyMatch(resource -> resource.is("bundle") && isContainerOf(resource.id(), id));
  }

  private static boolean isContainerOf(String bundle, String id) {
    return id.matches(Pattern.quote(bundle) + "-(docker|podman)-\\d+");
  }

  boolean isInClonedGroup(String id) {
    return isInClone(id) && resources.get(id).parent().is("group");
  }

  /** Returns whether a resource is in an ordered clone or in a bundle. */
  boolean isOrderedInstance(String id) {
    return selfAndAncestors(resources.get(id))
        .anyMatch(at -> at.is("bundle") || at.is("clone") && "true".equals(meta(at, "ordered")));
  }

  private static String meta(Element resource, String name) {
    return NameValueBlocks.get(resource, "meta_attributes", name);
  }

  /** Returns whether two resources are in the same group, with the first preceding the second. */
  boolean precedes(String earlier, String later) {
    int index = isInGroup(later) ? members(later).indexOf(resources.get(earlier)) : -1;
    return index >= 0 && index < members(later).indexOf(resources.get(later));
  }

  boolean isInquorateWithRemoteNodes() {
    return inquorate && remoteNodes;
  }

  /** Returns whether a resource is a clone that does not set {@code globally-unique}. */
  boolean isUniquenessUnspecified(String id) {
    return isClone(id) && meta(resources.get(id), "globally-unique") == null;
  }

  /** Returns whether a meta-attribute is set on a resource or on one of its ancestors. */
  boolean hasMeta(String id, String name) {
    return selfAndAncestors(resources.get(id)).anyMatch(at -> meta(at, name) != null);
  }

  /** Returns whether a resource is a group member other than the first. */
  boolean isLaterMember(String id) {
    return isInGroup(id) && members(id).get(0) != resources.get(id);
  }

  /** Returns whether a resource is a group member other than the last. */
  boolean isEarlierMember(String id) {
    return isInGroup(id) && members(id).get(members(id).size() - 1) != resources.get(id);
  }

  private List<Element> members(String member) {
    return resources.get(member).parent().children("primitive");
  }

  /**
   * Returns whether a resource is a group or a group member, and another resource is colocated with
   * that group or with any of its members.
   */
  boolean isGroupWithDependents(String id) {
    Element resource = resources.get(id);
    Element group = isInGroup(id) ? resource.parent() : resource;
    return group != null
        && group.is("group")
        && (isPrimary(group.id())
            || group.children("primitive").stream().anyMatch(m -> isPrimary(m.id())));
  }

  /**
   * Returns whether a resource is, or is inside, a clone or bundle that has an instance for every
   * available node.
   */
  boolean isSpreadOverAllNodes(String id) {
    for (Element at = resources.get(id); at != null; at = at.parent()) {
      if (at.is("clone")) {
        String max = meta(at, "clone-max");
        return max == null || !max.matches("\\d+") || coversAllNodes(max);
      }
      if (at.is("bundle")) {
        return at.children().stream().anyMatch(part -> coversAllNodes(part.get("replicas", "1")));
      }
    }
    return false;
  }

  private boolean coversAllNodes(String instances) {
    return Integer.parseInt(instances) >= own.availableNodes();
  }

  boolean isClonedGroup(String id) {
    return isClone(id) && resources.get(id).child("group") != null;
  }

  boolean isClonedGroupWithUnmanagedMember(String id) {
    return isClonedGroup(id)
        && resources.get(id).child("group").children("primitive").stream()
            .anyMatch(member -> own.isUnmanaged(member.id()));
  }

  /**
   * Returns whether a resource, or any resource returned by {@link #withTransitiveDependents}, is a
   * bundle or can run on only one node.
   */
  boolean mayRunOnOneNodeOnly(String id) {
    return withTransitiveDependents(id).stream()
        .anyMatch(part -> own.pinned().contains(part) || resources.get(part).is("bundle"));
  }

  /**
   * Returns the IDs of a resource and of all resources reachable from it through child, parent and
   * colocation dependent relationships.
   */
  private Set<String> withTransitiveDependents(String id) {
    return Streams.stream(Traverser.forGraph(this::relatives).breadthFirst(id))
        .filter(resources::containsKey)
        .collect(Collectors.toSet());
  }

  private List<String> relatives(String id) {
    Element resource = resources.get(id);
    if (resource == null) {
      return List.of();
    }
    List<String> relatives = new ArrayList<>();
    resource.children().forEach(part -> relatives.add(part.get("id", "")));
    if (!resource.parent().is("resources")) {
      relatives.add(resource.parent().id());
    }
    colocations.stream()
        .filter(colocation -> colocation.primaries().contains(id))
        .forEach(colocation -> relatives.addAll(colocation.dependents()));
    return relatives;
  }

  /**
   * Returns whether other resources are colocated with a resource, explicitly or implicitly through
   * a group or guest node.
   */
  boolean hasDependents(String id) {
    Element resource = resources.get(id);
    return resource != null
        && (isPrimary(id)
            || isGroup(id)
            || isInGroup(id)
            || resource.child("group") != null
            || meta(resource, "remote-node") != null);
  }

  private boolean is(String id, String tag) {
    return resources.containsKey(id) && resources.get(id).is(tag);
  }
}
