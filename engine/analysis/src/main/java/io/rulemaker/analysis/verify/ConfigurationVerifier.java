package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.config.CibRuleEvaluator;
import io.rulemaker.scheduler.config.ConfigurationReader;
import io.rulemaker.scheduler.config.Lifetime;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Problem;
import io.rulemaker.scheduler.model.Problem.Code;
import java.util.ArrayList;
import java.util.List;

/** Validates a complete configuration. */
public final class ConfigurationVerifier {
  private static final String NO_STICKINESS =
      "Note: resource-stickiness is not set, so healthy resources can move, with downtime, whenever"
          + " a node joins or leaves (to prevent that, set 'rsc_defaults resource-stickiness=1')";

  private static final String UNSUPPORTED =
      "Rulemaker cannot run it; see docs/reference/support.md";

  private ConfigurationVerifier() {}

  /**
   * Returns all problems in a CIB, including those in its ids, rules, resources and constraints.
   *
   * @param cib the root element, upgraded to the latest schema version; it is not modified
   * @return the distinct problems, starting with those found while reading the configuration
   */
  public static List<Problem> verify(Element cib) {
    return List.copyOf(check(cib, false).problems);
  }

  private static Cluster check(Element cib, boolean guessOptions) {
    // Validation does not depend on the current time, so pass 0.
    Cluster cluster = new Cluster(cib, 0, PolicySet.builtIn());
    ConfigurationReader.read(cluster);
    Element configuration = cib.child("configuration");
    if (configuration != null) {
      new IdCheck(cluster).check(configuration);
      new SettingCheck(cluster).check(configuration);
      new DateSpecCheck(cluster).check(configuration);
      checkRules(cluster, configuration);
      checkIntegrations(cluster, configuration);
      UnsupportedResources.find(configuration).stream()
          .map(
              text ->
                  new Problem(
                      Problem.Severity.ERROR, Code.UNSUPPORTED_RESOURCE, null, text, UNSUPPORTED))
          .forEach(cluster.problems::add);
    }
    OptionCheck options = new OptionCheck(cluster, guessOptions);
    options.checkSections();
    new ClusterCheck(cluster).check();
    new FenceDeviceCheck(cluster).check();
    new ResourceCheck(cluster, options).check();
    new UtilizationCheck(cluster).check();
    Element constraints = cluster.document.configuration("constraints");
    if (configuration != null) {
      new ExecutorCheck(cluster).check(configuration);
    }
    new PlacementCheck(cluster).check();
    if (constraints != null) {
      new ConstraintCheck(cluster).check(constraints);
      new OrderCycles(cluster).check();
      new ColocationCycles(cluster).check();
      new RelationCheck(cluster).check();
      new AttributeCheck(cluster).check(constraints);
    }
    return cluster;
  }

  /**
   * Returns the problems found by {@link #verify}, plus advisory warnings about ignored options and
   * monitors, node attributes, fence races, and leftover constraints from commands such as move or
   * ban. It adds no errors, so that every input path has the same ones.
   */
  public static List<Problem> review(Element cib) {
    Cluster cluster = check(cib, true);
    cluster.primitives().stream()
        .filter(primitive -> !primitive.config.internal())
        .forEach(primitive -> new RoleCheck(cluster, primitive).review());
    new AttributeCheck(cluster).review();
    List<Problem> problems = new ArrayList<>(cluster.problems);
    new FenceRace(cluster).warning().ifPresent(problems::add);
    Element configuration = cib.child("configuration");
    if (configuration == null) {
      return problems;
    }
    for (Element location : configuration.descendants("rsc_location")) {
      if (location.get("id", "").matches("cli-(prefer|ban|standby)-.*")) {
        problems.add(leftoverConstraint(location));
      }
    }
    return problems;
  }

  /** Returns remarks on defaults that are valid, but often unexpected. They are not problems. */
  public static List<String> notes(Element cib) {
    Cluster cluster = new Cluster(cib, 0, PolicySet.builtIn());
    ConfigurationReader.read(cluster);
    boolean rebalances =
        cluster.nodes.size() > 1
            && cluster.resources.stream()
                .filter(top -> !(top instanceof Clone || top instanceof Bundle))
                .flatMap(top -> top.primitives().stream())
                .filter(each -> !each.config.internal() && !each.config.fenceDevice())
                .filter(each -> !"remote".equals(each.config.agent().type()))
                .anyMatch(each -> each.config.meta("resource-stickiness") == null);
    return rebalances ? List.of(NO_STICKINESS) : List.of();
  }

  private static Problem leftoverConstraint(Element location) {
    String end = Lifetime.end(location);
    return new Problem(
        Problem.Severity.WARNING,
        Code.QUESTIONABLE_CONSTRAINT,
        location.toString(),
        "this constraint was created by a command such as move or ban, and "
            + (end == null ? "never expires" : "expires at '" + end + "'"),
        "remove it when it is no longer needed: resource clear " + location.get("rsc"));
  }

  private static void checkRules(Cluster cluster, Element element) {
    for (Element child : element.children()) {
      if (child.is("rule")) {
        CibRuleEvaluator.check(cluster, child);
      } else {
        checkRules(cluster, child);
      }
    }
  }

  private static void checkIntegrations(Cluster cluster, Element configuration) {
    for (Element integration : configuration.childrenOf(Integration.SECTION)) {
      String where = "<integration id=\"" + integration.id() + "\">";
      Integration.problemOf(integration)
          .map(
              text ->
                  new Problem(
                      Problem.Severity.ERROR, Code.INVALID_VALUE, where, text, "fix or remove it"))
          .ifPresent(cluster.problems::add);
    }
  }
}
