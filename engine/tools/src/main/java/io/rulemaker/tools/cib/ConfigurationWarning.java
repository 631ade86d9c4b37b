package io.rulemaker.tools.cib;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A deprecated setting or a doubtful state for which {@code crm_verify} exits with an error. */
record ConfigurationWarning(Element element, String reason) {
  /**
   * Returns the warnings for a CIB that has not been upgraded, and for the cluster read from it.
   *
   * @param hasStatus whether the input had a status section; without one, node states are unknown
   */
  static List<ConfigurationWarning> find(Element cib, Cluster cluster, boolean hasStatus) {
    return Stream.of(
            warn(
                cib,
                "the node will be fenced",
                each -> hasStatus && each.is("node") && isToBeFenced(cluster, each)),
            warn(
                cib,
                "remove-after-stop is deprecated",
                pair("cluster_property_set", "remove-after-stop", Booleans::isTrue)),
            warn(
                cib,
                "poweroff is deprecated; use off",
                pair("cluster_property_set", "stonith-action", "poweroff"::equals)),
            warn(
                cib,
                "restart-type is deprecated",
                pair("meta_attributes", "restart-type", "restart"::equals)),
            warn(
                cib,
                "ordered=false is deprecated for groups; use a resource set",
                ofGroup("ordered")),
            warn(
                cib,
                "collocated=false is deprecated for groups; use a resource set",
                ofGroup("collocated")),
            warn(
                cib,
                "requires has no effect, because fencing is disabled",
                pair(
                    "meta_attributes",
                    "requires",
                    value -> value.endsWith("fencing") && !cluster.options().fencingEnabled)),
            warn(
                cib,
                "score is deprecated for ordering; use kind",
                each -> each.is("rsc_order") && each.has("score") && !each.has("kind")),
            warn(
                cib,
                "require-all is deprecated; use clone-min",
                each -> each.is("rsc_order") && each.has("require-all")),
            warn(
                cib,
                "the node is no longer configured",
                each ->
                    each.is("node_state")
                        && cluster.nodes.withId(each.id()) == null
                        && cluster.nodes.named(each.get("uname", "")) == null))
        .flatMap(List::stream)
        .toList();
  }

  private static List<ConfigurationWarning> warn(
      Element cib, String reason, Predicate<Element> condition) {
    return cib.findAll(condition).stream()
        .map(each -> new ConfigurationWarning(each, reason))
        .toList();
  }

  private static Predicate<Element> pair(String set, String name, Predicate<String> value) {
    return each ->
        each.is("nvpair")
            && each.parent().is(set)
            && name.equals(each.get("name"))
            && value.test(each.get("value", ""));
  }

  private static boolean isToBeFenced(Cluster cluster, Element entry) {
    Node node = cluster.nodes.withId(entry.id());
    return node != null && node.unclean() && cluster.options().fencingEnabled;
  }

  private static Predicate<Element> ofGroup(String name) {
    return pair("meta_attributes", name, Booleans::isFalse)
        .and(each -> each.parent().parent().is("group"));
  }

  @Override
  public String toString() {
    return "warning: " + element + ": " + reason;
  }
}
