package io.rulemaker.scheduler.policy;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.option.OptionDefinition;
import io.rulemaker.cib.option.OptionGroup;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.rules.check.ClusterNames;
import io.rulemaker.rules.check.NameKind;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.ResourceNames;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The check of custom policies against a cluster, which all commands and the console share. */
@NullMarked
public final class PolicyWarnings {
  private static final List<String> BUILT_IN_ATTRIBUTES =
      List.of(
          "#uname",
          "#id",
          "#kind",
          "#is_dc",
          "#cluster-name",
          "#site-name",
          "standby",
          "maintenance");

  private PolicyWarnings() {}

  /** Returns the likely mistakes, as {@code file:line: problem; remedy}. */
  public static List<String> of(UserPolicies policies, ClusterNames names) {
    return Stream.concat(policies.warnings().stream(), policies.unknownNames(names).stream())
        .toList();
  }

  /** Adds the names that a cluster has, and the standard options. Returns its first argument. */
  public static ClusterNames addNames(ClusterNames names, Cluster cluster) {
    names.add(NameKind.NODE, cluster.nodes.stream().map(node -> node.name).toList());
    names.add(NameKind.RESOURCE, ResourceNames.all(cluster));
    names.add(NameKind.PROMOTABLE_RESOURCE, promotable(cluster));
    names.add(
        NameKind.AGENT,
        cluster.primitives().stream().map(each -> each.config.agent().toString()).toList());
    names.add(NameKind.NODE_ATTRIBUTE, BUILT_IN_ATTRIBUTES);
    names.add(NameKind.META_ATTRIBUTE, optionNames(OptionGroup.metaAttributes()));
    names.add(NameKind.CLUSTER_OPTION, optionNames(OptionGroup.clusterProperties()));
    cluster.cib.walk(element -> add(names, element));
    return names;
  }

  private static List<String> promotable(Cluster cluster) {
    return cluster.resourcesById.values().stream()
        .filter(
            each ->
                each instanceof Bundle bundle
                    ? bundle.inner() != null && bundle.inner().isInPromotableClone()
                    : each.isInPromotableClone())
        .flatMap(each -> Stream.of(each.id, InstanceIds.stripInstanceNumber(each.id)))
        .toList();
  }

  private static List<String> optionNames(List<OptionDefinition> options) {
    return options.stream().map(OptionDefinition::name).toList();
  }

  private static void add(ClusterNames names, Element element) {
    switch (element.name()) {
      case "meta_attributes" -> addPairs(names, NameKind.META_ATTRIBUTE, element);
      case "utilization" -> addPairs(names, NameKind.UTILIZATION_ATTRIBUTE, element);
      case "cluster_property_set" -> addPairs(names, NameKind.CLUSTER_OPTION, element);
      case "instance_attributes" -> {
        boolean ofNode = element.parent().is("node") || element.parent().is("transient_attributes");
        addPairs(names, ofNode ? NameKind.NODE_ATTRIBUTE : NameKind.PARAMETER, element);
      }
      case "expression" -> addValue(names, NameKind.NODE_ATTRIBUTE, element, "attribute");

      case "rsc_ticket" -> addValue(names, NameKind.TICKET, element, "ticket");
      case "ticket_state" -> addValue(names, NameKind.TICKET, element, "id");
      default -> {}
    }
  }

  private static void addPairs(ClusterNames names, NameKind kind, Element block) {
    for (Element pair : block.children("nvpair")) {
      addValue(names, kind, pair, "name");
      names.addValue(kind, pair.get("name", ""), pair.get("value", ""));
    }
  }

  private static void addValue(ClusterNames names, NameKind kind, Element owner, String attribute) {
    names.add(kind, Stream.ofNullable(owner.get(attribute)).toList());
  }
}
