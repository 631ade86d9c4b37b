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
import java.util.stream.Stream;

/**
 * The bans that follow from location constraints alone, without standby, failures or custom
 * policies. They determine which nodes may use a fence device (L-28).
 */
public final class LocationBans {
  private static final Set<RoleFilter> ALL_ROLES =
      Set.of(RoleFilter.ANY, RoleFilter.STARTED, RoleFilter.UNPROMOTED);

  private record Key(String resource, String node) {}

  /** What a rule may depend on, apart from the configuration. Other rules are skipped. */
  private enum Inputs {
    NONE,
    TIME,
    TIME_AND_STATUS
  }

  private final Cluster observed;
  private final Inputs inputs;
  private final Set<String> permanentAttributes = new HashSet<>();
  private final Map<Key, Integer> scores = new HashMap<>();
  private final Map<Resource, Boolean> constrained = new HashMap<>();

  /** The cluster without the effects of its status and of custom policies; null until needed. */
  private Cluster configured;

  private LocationBans(Cluster cluster, Inputs inputs) {
    this.observed = cluster;
    this.inputs = inputs;
  }

  /** Returns the bans that apply until the configuration changes. Does not modify the cluster. */
  public static LocationBans permanent(Cluster cluster) {
    return new LocationBans(cluster, Inputs.NONE);
  }

  /**
   * Returns the bans that apply at the cluster's time. If its CIB has no status, rules on transient
   * attributes are skipped, because an unknown attribute is not an undefined one.
   */
  public static LocationBans current(Cluster cluster) {
    boolean hasStatus = !cluster.cib.childrenOf("status", "node_state").isEmpty();
    return new LocationBans(cluster, hasStatus ? Inputs.TIME_AND_STATUS : Inputs.TIME);
  }

  private void evaluateConstraints() {
    configured = new Cluster(observed.cib, observed.now, PolicySet.builtIn());
    ConfigurationReader.read(configured);
    configured.nodes.forEach(node -> permanentAttributes.addAll(node.attributes.keySet()));
    permanentAttributes.remove("#is_dc");
    if (inputs == Inputs.TIME_AND_STATUS) {
      for (Node node : configured.nodes.stream().toList()) {
        node.override(observed.nodes.named(node.name).attributes);
      }
    }
    // A constraint may name the resource inside a clone, a name that is otherwise resolved only
    // through the history.
    for (Resource resource : List.copyOf(configured.resourcesById.values())) {
      configured.resourcesById.putIfAbsent(InstanceIds.stripInstanceNumber(resource.id), resource);
    }
    PlaceFacts.locations(configured, this::canEvaluate).stream()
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
   * Returns whether the ban of a resource may change while the configuration does not. Any rule
   * may, because a transient attribute overrides a permanent one.
   */
  public boolean mayChange(Resource resource) {
    return locationsOf(resource.rootIncludingBundle())
        .anyMatch(location -> location.child("rule") != null);
  }

  private boolean mayBeConstrained(Resource root) {
    return locationsOf(root).findAny().isPresent();
  }

  /** Returns the location constraints that may apply to a top-level resource or its descendants. */
  private Stream<Element> locationsOf(Resource root) {
    return observed.document.configured("constraints", "rsc_location").stream()
        .filter(location -> mayReferTo(location.get("rsc"), root));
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

  private boolean canEvaluate(Element constraint) {
    return inputs == Inputs.TIME_AND_STATUS || canEvaluate(constraint, new HashSet<>());
  }

  /**
   * Returns whether an element and its descendants use only permanent node attributes, and a date
   * only if the time is an input.
   *
   * @param visited the elements already checked, because references can form a cycle
   */
  private boolean canEvaluate(Element written, Set<Element> visited) {
    Element element = configured.document.resolve(written);
    if (element == null || !visited.add(element)) {
      return true;
    }
    String attribute = element.get("attribute", element.get("score-attribute"));
    return (inputs == Inputs.TIME || !element.is("date_expression"))
        && (attribute == null || permanentAttributes.contains(attribute))
        && element.children().stream().allMatch(child -> canEvaluate(child, visited));
  }
}
