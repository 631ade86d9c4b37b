package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.config.ConfiguredParameter;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks the node attributes used in location rules. Built-in attributes must exist, and
 * connectivity attributes must be set; agents such as {@code ocf:pacemaker:ping} set them only on
 * the nodes where they run.
 */
final class AttributeCheck {
  private static final String DEFAULT_PING_ATTRIBUTE = "pingd";
  private static final List<String> BUILT_IN =
      List.of("#uname", "#id", "#kind", "#is_dc", "#cluster-name", "#site-name", "#role");

  private final Cluster cluster;
  private final Map<String, Primitive> writers = new TreeMap<>();

  /**
   * Whether the default connectivity attribute is set in the configuration or status; null until
   * computed.
   */
  private Boolean isDefaultAttributeSet;

  AttributeCheck(Cluster cluster) {
    this.cluster = cluster;
  }

  void check(Element constraints) {
    for (Resource top : cluster.resources) {
      for (Primitive primitive : top.primitives()) {
        String type = String.valueOf(primitive.config.agent().type());
        if (type.equals("ping") || type.equals("pingd")) {
          String name = ConfiguredParameter.of(cluster, primitive, "name");
          writers.putIfAbsent(name.isEmpty() ? DEFAULT_PING_ATTRIBUTE : name, primitive);
        }
      }
    }
    constraints
        .children("rsc_location")
        .forEach(
            location ->
                location.walk(
                    element -> {
                      if (element.is("expression")) {
                        checkAttribute(location, element.get("attribute", ""));
                      }
                    }));
  }

  private void checkAttribute(Element location, String attribute) {
    if (attribute.startsWith("#") && SpellingSuggester.nearest(attribute, BUILT_IN) != null) {
      cluster.warn(
          location,
          "unknown built-in node attribute [" + attribute + "]",
          SpellingSuggester.proposal(attribute, BUILT_IN));
    }
    Primitive writer = writers.get(attribute);
    if (writer != null && !(writer.top() instanceof Clone) && cluster.nodes.size() > 1) {
      cluster.warn(
          location,
          "node attribute ["
              + attribute
              + "] is set on only one node, the one that runs ["
              + writer.id
              + "]",
          "clone " + writer.id);
    } else if (writer == null
        && attribute.equals(DEFAULT_PING_ATTRIBUTE)
        && !isDefaultAttributeSet()) {
      cluster.warn(
          location,
          "no resource sets node attribute [" + attribute + "]",
          writers.isEmpty()
              ? "add a cloned resource ocf:pacemaker:ping"
              : "use the existing attribute [" + writers.keySet().iterator().next() + "]");
    }
  }

  private boolean isDefaultAttributeSet() {
    if (isDefaultAttributeSet == null) {
      isDefaultAttributeSet = false;
      cluster.cib.walk(
          e ->
              isDefaultAttributeSet |=
                  e.is("nvpair") && DEFAULT_PING_ATTRIBUTE.equals(e.get("name")));
    }
    return isDefaultAttributeSet;
  }
}
