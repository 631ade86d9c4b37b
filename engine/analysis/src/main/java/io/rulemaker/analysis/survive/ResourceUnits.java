package io.rulemaker.analysis.survive;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationTree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Divides a configuration into units, such as a group with its constraints. Unlike {@link
 * IndependentParts}, units may depend on the same shared clone, which belongs to none of them.
 */
final class ResourceUnits {
  /** The number of related resources from which a clone counts as shared. */
  private static final int MIN_USERS = 3;

  /** Top-level resources and the constraints on them, each in the order of the configuration. */
  record Unit(List<Element> resources, List<Element> constraints) {}

  private ResourceUnits() {}

  /**
   * Returns the units; none if a constraint selects its resources by tag, template or pattern.
   *
   * @param together groups of resources that affect each other without a constraint
   */
  static List<Unit> of(Element configuration, List<List<String>> together) {
    Map<String, Element> tops = new HashMap<>();
    for (Element top : configuration.childrenOf("resources")) {
      if (!top.is("template")) {
        tops.put(top.id(), top);
        top.findAll(ConfigurationTree::isResource).forEach(each -> tops.put(each.id(), top));
      }
    }
    Map<Element, List<Element>> subjects = new LinkedHashMap<>();
    for (Element constraint : configuration.childrenOf("constraints")) {
      List<String> names = IndependentParts.named(constraint);
      if (names.isEmpty() || !tops.keySet().containsAll(names)) {
        return List.of();
      }
      subjects.put(constraint, new ArrayList<>(names.stream().map(tops::get).toList()));
    }
    Set<Element> shared = sharedClones(List.copyOf(subjects.values()));
    subjects.values().forEach(named -> named.removeAll(shared));
    DisjointSets sets = new DisjointSets();
    subjects.values().forEach(named -> sets.connect(named.stream().map(Element::id).toList()));
    for (List<String> names : together) {
      sets.connect(names.stream().filter(tops::containsKey).map(id -> tops.get(id).id()).toList());
    }
    Map<String, Unit> units = new LinkedHashMap<>();
    for (Element top : configuration.childrenOf("resources")) {
      if (!top.is("template") && !shared.contains(top)) {
        units
            .computeIfAbsent(
                sets.root(top.id()), root -> new Unit(new ArrayList<>(), new ArrayList<>()))
            .resources()
            .add(top);
      }
    }
    subjects.forEach(
        (constraint, named) -> {
          if (!named.isEmpty()) {
            units.get(sets.root(named.get(0).id())).constraints().add(constraint);
          }
        });
    return List.copyOf(units.values());
  }

  private static Set<Element> sharedClones(List<List<Element>> constraints) {
    Map<Element, Set<Element>> related = new HashMap<>();
    for (List<Element> named : constraints) {
      named.stream()
          .filter(top -> top.is("clone"))
          .forEach(clone -> related.computeIfAbsent(clone, key -> new HashSet<>()).addAll(named));
    }
    related.forEach((clone, others) -> others.remove(clone));
    related.values().removeIf(others -> others.size() < MIN_USERS);
    return related.keySet();
  }
}
