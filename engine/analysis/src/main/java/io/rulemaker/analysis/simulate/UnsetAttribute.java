package io.rulemaker.analysis.simulate;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A node attribute that a location rule reads, although no node has it and no {@link
 * ConnectivityAgent} or {@link AttributeAgent} sets it. Its name is misspelled, or it is set by a
 * program that is not simulated.
 *
 * @param location the location constraint
 * @param reader the expression that reads the attribute, or the rule that uses it as its score
 */
public record UnsetAttribute(String name, Element location, Element reader) {

  /** Matches the attributes that the cluster maintains, and references to a resource pattern. */
  private static final String BUILT_IN = "(#|master-|fail-count-|last-failure-|.*%).*|standby";

  /** Returns the unset attributes of a cluster whose configuration has been read. */
  public static List<UnsetAttribute> of(Cluster cluster) {
    List<UnsetAttribute> read = new ArrayList<>();
    for (Element location : cluster.document.configured("constraints", "rsc_location")) {
      for (Element reader : location.findAll(each -> attributeReadBy(each) != null)) {
        read.add(new UnsetAttribute(attributeReadBy(reader), location, reader));
      }
    }
    read.removeIf(each -> each.name.matches(BUILT_IN));
    if (!read.isEmpty()) {
      Set<String> set = setAttributes(cluster, cluster.cib.child("configuration"));
      read.removeIf(each -> set.contains(each.name));
    }
    return read;
  }

  /** Returns the node attribute that an element of a rule reads, or null if it reads none. */
  public static String attributeReadBy(Element element) {
    return element.get(element.is("expression") ? "attribute" : "score-attribute");
  }

  private static Set<String> setAttributes(Cluster cluster, Element configuration) {
    List<Element> owners = new ArrayList<>(configuration.childrenOf("nodes"));
    owners.addAll(cluster.cib.descendants("transient_attributes"));
    Set<String> names = new HashSet<>();
    owners.forEach(each -> each.descendants("nvpair").forEach(pair -> names.add(pair.get("name"))));
    ConnectivityAgent.of(cluster).forEach(agent -> names.add(agent.attribute()));
    AttributeAgent.of(cluster).forEach(agent -> names.add(agent.attribute()));
    return names;
  }

  /**
   * Returns the sorted names of the unset attributes that may keep services from running.
   *
   * @param down the IDs of the primitives that do not run, each optionally followed by a role
   */
  public static List<String> affecting(Cluster cluster, Collection<String> down) {
    List<String> ids = down.stream().map(service -> service.replaceFirst(" .*", "")).toList();
    return of(cluster).stream()
        .filter(each -> !ids.isEmpty() && each.mayConstrain(cluster, ids))
        .map(UnsetAttribute::name)
        .distinct()
        .sorted()
        .toList();
  }

  private boolean mayConstrain(Cluster cluster, List<String> primitives) {
    // A constraint with a set, tag or pattern may apply to any resource.
    Resource resource = cluster.named(location.get("rsc", ""));
    return resource == null
        || resource.primitives().stream()
            .anyMatch(each -> primitives.contains(InstanceIds.stripInstanceNumber(each.id)));
  }

  /** Returns a clause that names attributes whose values a simulation cannot know. */
  public static String describe(List<String> names) {
    return "no node has, and no simulated agent sets, node attribute '%s'"
        .formatted(String.join("', '", names));
  }
}
