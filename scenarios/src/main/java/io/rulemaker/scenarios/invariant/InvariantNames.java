package io.rulemaker.scenarios.invariant;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.common.yaml.YamlFile;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scenarios.Invariant;
import io.rulemaker.scenarios.Scenario;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.StepAction;
import io.rulemaker.scenarios.virtual.CibQueries;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Rejects invariants that name something unknown, because such an invariant could never fail. */
public final class InvariantNames {
  private static final Set<String> RESOURCE_TAGS =
      Set.of("primitive", "group", "clone", "master", "bundle");

  private InvariantNames() {}

  /**
   * Checks the names in the invariants of a scenario.
   *
   * @throws ScenarioException with the invariant's file and line, and the closest known name
   */
  public static void check(Scenario scenario, Element cib, List<PolicySource> policies)
      throws ScenarioException {
    List<Element> resources =
        CibQueries.section(cib, "resources").findAll(each -> RESOURCE_TAGS.contains(each.name()));
    List<String> ids = resources.stream().map(Element::id).toList();
    List<String> nodes =
        CibQueries.section(cib, "nodes").children("node").stream()
            .map(node -> node.get("uname"))
            .toList();
    for (Invariant invariant : scenario.invariants()) {
      require(invariant, "resource", invariant.resources(), ids);
      require(invariant, "node", invariant.nodes(), nodes);
      if (invariant.attribute() != null) {
        Set<String> known = attributes(scenario, cib, policies);
        require(invariant, "node attribute", List.of(invariant.attribute()), known);
      }
      if (invariant instanceof Invariant.Apart apart
          && apart.resources().size() == 1
          && !isCloned(resources.get(ids.indexOf(apart.resources().get(0))))) {
        throw new ScenarioException(
            invariant.source()
                + ": 'resources' must list a clone or several resources,"
                + " or the invariant cannot fail",
            null);
      }
      if (invariant instanceof Invariant.OnlyOn rule && rule.promoted()) {
        List<String> promotable =
            resources.stream().filter(InvariantNames::isPromotable).map(Element::id).toList();
        require(invariant, "promotable resource", rule.resources(), promotable);
      }
    }
  }

  private static boolean isCloned(Element resource) {
    return resource.is("primitive") || resource.is("group")
        ? isCloned(resource.parent())
        : RESOURCE_TAGS.contains(resource.name());
  }

  private static boolean isPromotable(Element resource) {
    if (!RESOURCE_TAGS.contains(resource.name())) {
      return false;
    }
    Element pair = resource.pair("meta_attributes", "promotable");
    return resource.is("master")
        || resource.is("bundle")
        || (pair != null && Booleans.isTrue(pair.get("value")))
        || isPromotable(resource.parent());
  }

  /** Returns the attributes that a node has, a policy reads or a step sets. */
  private static Set<String> attributes(
      Scenario scenario, Element cib, List<PolicySource> policies) {
    Set<String> names = new TreeSet<>(NodeAttributes.of(cib).keySet());
    names.addAll(NodeAttributes.readBy(policies, cib).keySet());
    names.addAll(NodeAttributes.readBy(ConfiguredPolicies.of(cib), cib).keySet());
    for (Scenario.Step step : scenario.steps()) {
      for (StepAction action : step.actions()) {
        if (action instanceof StepAction.SetNodeAttribute set) {
          names.add(set.name());
        } else if (action instanceof StepAction.SetTransientAttribute set) {
          names.add(set.name());
        }
      }
    }
    return names;
  }

  private static void require(
      Invariant invariant, String kind, List<String> names, Collection<String> known)
      throws ScenarioException {
    for (String name : names) {
      if (!known.contains(name)) {
        String problem =
            known.isEmpty()
                ? "unknown %s '%s'; the cluster has none".formatted(kind, name)
                : YamlFile.unknown(kind, name, known);
        throw new ScenarioException(invariant.source() + ": " + problem, null);
      }
    }
  }
}
