package io.rulemaker.scheduler.place;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.config.CibRuleEvaluator;
import io.rulemaker.scheduler.config.Parameters;
import io.rulemaker.scheduler.config.RuleInput;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Predicate;

/**
 * A rule of a location constraint for one of the resources that the constraint selects (PL-8). Both
 * placement and {@code explain} evaluate rules through this class.
 *
 * @param rule the rule, with its reference resolved
 * @param matches the submatches of {@code rsc-pattern}; null if the constraint has no pattern
 */
public record LocationRule(
    Cluster cluster, Element constraint, Resource resource, Element rule, List<String> matches) {

  /** Returns the rules of the selected location constraints, without evaluating them. */
  public static List<LocationRule> of(Cluster cluster, Predicate<Element> selected) {
    List<LocationRule> rules = new ArrayList<>();
    LocationConstraints reader = new LocationConstraints(cluster, rules::add);
    for (Element element : Constraints.elements(cluster)) {
      if (element.is("rsc_location") && element.child("rule") != null && selected.test(element)) {
        reader.read(element);
      }
    }
    return rules;
  }

  /** Returns whether the rule, or one of its nested rules, is true on a node. */
  public boolean passes(Element part, Node node) {
    RuleInput input =
        new RuleInput(
            node.attributes::get,
            name -> Parameters.of(cluster, resource, node).get(name),
            resource.config.meta()::get,
            resource.config.agent(),
            null,
            null,
            matches);
    return CibRuleEvaluator.passes(cluster, part, input);
  }

  /** Returns the score that the rule gives a node, or empty if it does not apply there (PL-8). */
  public OptionalInt score(Node node) {
    if (!passes(rule, node)) {
      return OptionalInt.empty();
    }
    String attribute = scoreAttribute();
    if (attribute == null) {
      return OptionalInt.of(cluster.options().score(rule.get("score")).orElse(0));
    }
    Node source = scoreSource(node);
    return cluster.options().score(source == null ? null : source.attribute(attribute));
  }

  /** Returns the name of the node attribute that holds the score; null if the score is fixed. */
  public String scoreAttribute() {
    return CibRuleEvaluator.substitute(rule.get("score-attribute"), matches);
  }

  /** Returns the node that supplies {@link #scoreAttribute}; null for a guest without a host. */
  public Node scoreSource(Node node) {
    boolean onHost = node.isGuest() && NodeAttributeResolver.hasHostTarget(resource);
    return onHost ? node.connection().launcher().currentNode() : node;
  }
}
