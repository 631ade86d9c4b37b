package io.rulemaker.scheduler.place;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Score;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.place.LocationConstraint;
import io.rulemaker.rules.place.RoleFilter;
import io.rulemaker.scheduler.config.ConfigurationReader;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The bans that follow from location constraints alone, and therefore apply until the configuration
 * changes. They determine which nodes may use a fence device (L-28).
 *
 * <p>Rules that depend on the time or on the status are skipped. A node selects its devices only
 * when the configuration changes, so such a rule could withhold a device after it stopped matching.
 */
public final class PermanentBans {
  private static final Set<RoleFilter> ALL_ROLES =
      Set.of(RoleFilter.ANY, RoleFilter.STARTED, RoleFilter.UNPROMOTED);

  private record Key(String resource, String node) {}

  private final Cluster observed;
  private final Set<String> permanentAttributes = new HashSet<>();
  private final Map<Key, Integer> scores = new HashMap<>();
  private final Map<Resource, Boolean> constrained = new HashMap<>();

  /** The cluster without the effects of its status and of custom policies; null until needed. */
  private Cluster configured;

  /** Creates the bans of a cluster, without modifying the cluster. */
  public PermanentBans(Cluster cluster) {
    observed = cluster;
  }

  private void evaluateConstraints() {
    configured = new Cluster(observed.cib, observed.now, PolicySet.builtIn());
    ConfigurationReader.read(configured);
    configured.nodes.forEach(node -> permanentAttributes.addAll(node.attributes.keySet()));
    permanentAttributes.remove("#is_dc");
    // A constraint may name the resource inside a clone, a name that is otherwise resolved only
    // through the history.
    for (Resource resource : List.copyOf(configured.resourcesById.values())) {
      configured.resourcesById.putIfAbsent(InstanceIds.stripInstanceNumber(resource.id), resource);
    }
    PlaceFacts.locations(configured, this::isPermanent).stream()
        .filter(location -> ALL_ROLES.contains(location.role()))
        .forEach(this::add);
  }

  /** Returns whether the sum of the scores of a resource, its group and its clone is negative. */
  public boolean isBanned(Resource resource, String nodeName) {
    if (!constrained.computeIfAbsent(resource.rootIncludingBundle(), this::mayBeConstrained)) {
      return false;
    }
    if (configured == null) {
      evaluateConstraints();
    }
    Node node = configured.nodes.named(nodeName);
    int total = 0;
    for (Resource each = resource; each != null && node != null; each = each.parent) {
      total = Score.add(total, scores.getOrDefault(key(each.id, node.name), 0));
    }
    return total < 0;
  }

  /**
   * Returns whether any location constraint may apply to a top-level resource or its descendants.
   */
  private boolean mayBeConstrained(Resource root) {
    return observed.document.configured("constraints", "rsc_location").stream()
        .anyMatch(location -> mayReferTo(location.get("rsc"), root));
  }

  private boolean mayReferTo(String id, Resource root) {
    Resource named = observed.resource(id);
    return named == null || observed.isTemplateOrTag(id) || named.rootIncludingBundle() == root;
  }

  private void add(LocationConstraint location) {
    location
        .scores()
        .forEach((node, score) -> scores.merge(key(location.resource(), node), score, Score::add));
  }

  private static Key key(String resource, String node) {
    return new Key(InstanceIds.stripInstanceNumber(resource), node);
  }

  private boolean isPermanent(Element constraint) {
    return isPermanent(constraint, new HashSet<>());
  }

  /**
   * Returns whether an element and its descendants use no date and only permanent node attributes.
   *
   * @param visited the elements already checked, because references can form a cycle
   */
  private boolean isPermanent(Element written, Set<Element> visited) {
    Element element = configured.document.resolve(written);
    if (element == null || !visited.add(element)) {
      return true;
    }
    String attribute = element.get("attribute", element.get("score-attribute"));
    return !element.is("date_expression")
        && (attribute == null || permanentAttributes.contains(attribute))
        && element.children().stream().allMatch(child -> isPermanent(child, visited));
  }
}
