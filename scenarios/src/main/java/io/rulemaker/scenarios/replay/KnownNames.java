package io.rulemaker.scenarios.replay;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.common.yaml.YamlFile;
import io.rulemaker.scenarios.ActionPattern;
import io.rulemaker.scenarios.Expectation;
import io.rulemaker.scenarios.Invariant;
import io.rulemaker.scenarios.replay.StepRunner.InapplicableStepException;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The resources and nodes that have existed at any time in a replay. An expectation or invariant
 * about any other name is an error, because it could pass without checking anything.
 */
final class KnownNames {
  private final Set<String> resources = new HashSet<>();
  private final Set<String> promotable = new HashSet<>();
  private final Set<String> cloned = new HashSet<>();
  private final Set<String> nodes = new HashSet<>();

  void addAll(Cluster cluster) {
    cluster.nodes.forEach(node -> nodes.add(node.name));
    cluster.resources.stream()
        .flatMap(top -> top.subtree().stream())
        .forEach(
            resource -> {
              // Accept instance numbers only for unique clones, where they are stable.
              if (resource instanceof Primitive && resource.isUnique()) {
                resources.add(resource.id);
              }
              String name = InstanceIds.stripInstanceNumber(resource.id);
              resources.add(name);
              if (resource.isInPromotableClone() || resource.top() instanceof Bundle) {
                promotable.add(name);
              }
              if (resource.top() instanceof Clone || resource.top() instanceof Bundle) {
                cloned.add(name);
              }
            });
  }

  void check(Expectation expectation) throws InapplicableStepException {
    if (expectation instanceof Expectation.Counted e) {
      check(e.among());
    } else if (expectation instanceof Expectation.Placement e) {
      requireResource(e.resource());
      requireNodes(e.nodes());
      if (e instanceof Expectation.Promoted || e instanceof Expectation.Unpromoted) {
        requirePromotable(e.resource());
      }
    } else if (expectation instanceof Expectation.NodeState e) {
      requireNode(e.node());
    } else if (expectation instanceof Expectation.Fenced e) {
      requireNodes(e.nodes());
    } else if (expectation instanceof Expectation.Done e) {
      check(e.pattern());
    } else if (expectation instanceof Expectation.NotDone e) {
      check(e.pattern());
    } else if (expectation instanceof Expectation.Order e) {
      for (ActionPattern pattern : e.patterns()) {
        check(pattern);
      }
    } else if (expectation instanceof Expectation.Because e && !nodes.contains(e.subject())) {
      requireResource(e.subject());
    } else if (expectation instanceof Expectation.FailCount e) {
      requireResource(e.resource());
      requireNode(e.node());
    } else if (expectation instanceof Expectation.Flagged e) {
      requireResource(e.resource());
    }
  }

  void check(Invariant invariant, Supplier<Set<String>> attributes)
      throws InapplicableStepException {
    for (String resource : invariant.resources()) {
      requireResource(resource);
    }
    requireNodes(invariant.nodes());
    if (invariant.attribute() != null) {
      require("node attribute", invariant.attribute(), attributes.get());
    }
    if (invariant instanceof Invariant.Apart apart
        && apart.resources().size() == 1
        && !cloned.containsAll(apart.resources())) {
      throw new InapplicableStepException(
          "'resources' must list a clone or several resources, or the invariant cannot fail");
    }
    if (invariant instanceof Invariant.OnlyOn rule && rule.promoted()) {
      requirePromotable(rule.resource());
    }
  }

  void check(ActionPattern pattern) throws InapplicableStepException {
    if (!pattern.resource().equals(ActionPattern.ANY)) {
      requireResource(pattern.resource());
      if (pattern.task().equals("promote") || pattern.task().equals("demote")) {
        requirePromotable(pattern.resource());
      }
    }
    if (!pattern.node().equals(ActionPattern.ANY)) {
      requireNode(pattern.node());
    }
  }

  /** Throws unless the resource is known or null. */
  void requireResource(String id) throws InapplicableStepException {
    require("resource", id, resources);
  }

  private void requirePromotable(String id) throws InapplicableStepException {
    if (!promotable.contains(InstanceIds.stripInstanceNumber(id))) {
      throw new InapplicableStepException(
          "resource '" + id + "' is not promotable; specify a promotable clone or its primitive");
    }
  }

  /** Throws unless the node is known or null. */
  void requireNode(String name) throws InapplicableStepException {
    require("node", name, nodes);
  }

  void requireNodes(Collection<String> names) throws InapplicableStepException {
    for (String name : names) {
      requireNode(name);
    }
  }

  private static void require(String kind, String name, Set<String> known)
      throws InapplicableStepException {
    if (name != null && !known.contains(name)) {
      throw new InapplicableStepException(
          known.isEmpty()
              ? "unknown %s '%s'; the cluster has none".formatted(kind, name)
              : YamlFile.unknown(kind, name, known));
    }
  }
}
