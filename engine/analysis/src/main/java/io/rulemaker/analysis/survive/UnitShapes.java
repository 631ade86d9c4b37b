package io.rulemaker.analysis.survive;

import io.rulemaker.analysis.simulate.UnsetAttribute;
import io.rulemaker.analysis.survive.ResourceUnits.Unit;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationTree;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Describes a {@link Unit} by everything that a simulation reads of it, with positions in place of
 * its IDs. Two units with equal shapes can be exchanged without changing the cluster.
 */
final class UnitShapes {
  /** Matches a node attribute that belongs to a resource, which is group 2. */
  private static final Pattern RESOURCE_ATTRIBUTE =
      Pattern.compile("(master-|fail-count-|last-failure-)([^:#]+)(.*)");

  private final EstimatedDurations durations;
  private final List<List<String>> disks;

  /** Whether a rule compares the parameters of resources. */
  private final boolean readsParameters;

  /** The resources that cannot be exchanged, because they affect others through an attribute. */
  private final Set<String> unique = new HashSet<>();

  /** The history and the node attributes of each resource, without its name. */
  private final Map<String, List<Object>> status = new HashMap<>();

  /**
   * Creates the shapes for a cluster.
   *
   * @param disks the resources that mount each shared disk
   */
  UnitShapes(Cluster cluster, EstimatedDurations durations, List<List<String>> disks) {
    this.durations = durations;
    this.disks = disks;
    Element configuration = cluster.cib.getOrCreateChild("configuration");
    this.readsParameters =
        !configuration
            .findAll(each -> "param".equalsIgnoreCase(each.get("value-source")))
            .isEmpty();
    configuration.walk(this::noteAttributeReader);
    cluster.primitives().stream()
        .filter(each -> AgentAttributes.areSetBy(each.config.agent().type()))
        .forEach(each -> unique.add(InstanceIds.stripInstanceNumber(each.id)));
    cluster.nodes.forEach(this::addAttributes);
    NodeState.all(cluster.cib).forEach(this::addHistories);
  }

  private void noteAttributeReader(Element element) {
    String attribute = UnsetAttribute.attributeReadBy(element);
    Matcher name =
        RESOURCE_ATTRIBUTE.matcher(
            attribute == null ? element.get("node-attribute", "") : attribute);
    if (name.matches()) {
      unique.add(name.group(2));
    }
  }

  private void addAttributes(Node node) {
    new TreeMap<>(node.attributes)
        .forEach(
            (attribute, value) -> {
              Matcher name = RESOURCE_ATTRIBUTE.matcher(attribute);
              if (name.matches()) {
                statusOf(name.group(2))
                    .add(List.of(node.name, name.group(1), name.group(3), value));
              }
            });
  }

  private void addHistories(NodeState node) {
    for (Element history : node.historyElements().toList()) {
      String resource = InstanceIds.stripInstanceNumber(history.id());
      List<Object> shape = statusOf(resource);
      shape.add(node.name() + history.id().substring(resource.length()));
      shape.add(history.get("shutdown-lock", ""));
      history.children().stream()
          .sorted(Comparator.comparingLong(entry -> Integers.parse(entry.get("call-id")).orElse(0)))
          .forEach(
              entry ->
                  List.of("operation", "interval", "rc-code", "op-status")
                      .forEach(field -> shape.add(entry.get(field, ""))));
    }
  }

  private List<Object> statusOf(String resource) {
    return status.computeIfAbsent(resource, key -> new ArrayList<>());
  }

  /** Returns the IDs of a unit's primitives, in the order in which equal shapes correspond. */
  static List<String> primitives(Unit unit) {
    List<String> ids = new ArrayList<>();
    for (Element top : unit.resources()) {
      top.walk(
          each -> {
            if (each.is("primitive")) {
              ids.add(each.id());
            }
          });
    }
    return ids;
  }

  /** Returns a value that is equal for two units only if they can be exchanged. */
  List<Object> of(Unit unit) {
    List<Element> elements = new ArrayList<>(unit.resources());
    elements.addAll(unit.constraints());
    Map<String, Integer> positions = new HashMap<>();
    for (Element top : elements) {
      top.walk(
          each -> {
            if (each.has("id") && !each.is("resource_ref")) {
              positions.putIfAbsent(each.id(), positions.size());
            }
          });
    }
    List<Object> shape = new ArrayList<>();
    elements.forEach(each -> shape.add(describe(each, positions)));
    // The constraints of 'resource move' and 'resource ban' have a remedy.
    unit.constraints().forEach(each -> shape.add(each.get("id", "").startsWith("cli-")));
    // The scheduler breaks some ties by ID.
    shape.add(unit.resources().stream().map(Element::id).sorted().map(positions::get).toList());
    for (String id : primitives(unit)) {
      shape.add(List.of(unique.contains(id) ? id : "", statusOf(id), durations.recordedFor(id)));
    }
    for (List<String> disk : disks) {
      if (disk.stream().anyMatch(positions::containsKey)) {
        shape.add(disk.stream().map(id -> reference(id, positions)).toList());
      }
    }
    return shape;
  }

  private List<Object> describe(Element element, Map<String, Integer> positions) {
    List<Object> shape = new ArrayList<>(List.of(element.name()));
    element.forEachAttribute(
        (name, value) -> {
          if (name.equals("id")
              || name.equals("id-ref")
              || ConfigurationTree.RESOURCE_ATTRIBUTES.contains(name)) {
            shape.add(List.of(name, reference(value, positions)));
          } else if (!name.equals("description") && !(name.equals("value") && isOpaque(element))) {
            shape.add(List.of(name, value));
          }
        });
    element.children().forEach(child -> shape.add(describe(child, positions)));
    return shape;
  }

  /** Returns the position of an ID in its unit, or the ID itself if it is outside the unit. */
  private static Object reference(String id, Map<String, Integer> positions) {
    Integer position = positions.get(id);
    return position == null ? id : position;
  }

  /**
   * Returns whether only the real agent reads the value of a pair. With rules, it matters whether
   * the values on two nodes differ.
   */
  private boolean isOpaque(Element pair) {
    if (readsParameters || !pair.is("nvpair") || !pair.parent().is("instance_attributes")) {
      return false;
    }
    Element owner = pair.parent().parent();
    return owner.is("primitive")
        && !"stonith".equals(owner.get("class"))
        && owner.descendants("rule").isEmpty();
  }
}
