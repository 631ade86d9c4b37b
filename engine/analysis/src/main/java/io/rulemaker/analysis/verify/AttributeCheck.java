package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.config.ConfiguredParameter;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks the node attributes used in location rules. Warns if a built-in attribute is misspelled,
 * or if the ping resource that should set an attribute is missing or not cloned.
 */
final class AttributeCheck {
  private static final String DEFAULT_PING_ATTRIBUTE = "pingd";
  private static final List<String> BUILT_IN =
      List.of("#uname", "#id", "#kind", "#is_dc", "#cluster-name", "#site-name", "#role");

  private final Cluster cluster;
  private final Map<String, Primitive> writers = new TreeMap<>();

  /** Whether the CIB sets the {@code pingd} attribute; null until computed. */
  private Boolean isDefaultAttributeSet;

  AttributeCheck(Cluster cluster) {
    this.cluster = cluster;
  }

  void check(Element constraints) {
    for (Primitive primitive : cluster.primitives()) {
      String type = primitive.config.agent().type();
      if ("ping".equals(type) || "pingd".equals(type)) {
        String name = ConfiguredParameter.of(cluster, primitive, "name");
        writers.putIfAbsent(name.isEmpty() ? DEFAULT_PING_ATTRIBUTE : name, primitive);
      }
    }
    for (Element location : constraints.children("rsc_location")) {
      for (Element expression : location.descendants("expression")) {
        checkAttribute(location, expression.get("attribute", ""));
      }
    }
  }

  private void checkAttribute(Element location, String attribute) {
    if (attribute.startsWith("#")) {
      String message = "unknown built-in node attribute '" + attribute + "'";
      SpellingSuggester.suggest(attribute, BUILT_IN)
          .ifPresent(remedy -> cluster.warn(location, message, remedy));
    }
    Primitive writer = writers.get(attribute);
    if (writer != null && !(writer.top() instanceof Clone) && cluster.nodes.size() > 1) {
      cluster.warn(
          location,
          "node attribute '%s' is set on only one node, the one that runs '%s'"
              .formatted(attribute, writer.id),
          "clone " + writer.id);
    } else if (writer == null
        && attribute.equals(DEFAULT_PING_ATTRIBUTE)
        && !isDefaultAttributeSet()) {
      cluster.warn(
          location,
          "no resource sets node attribute '" + attribute + "'",
          writers.isEmpty()
              ? "add a cloned resource ocf:pacemaker:ping"
              : "use the existing attribute '" + writers.keySet().iterator().next() + "'");
    }
  }

  private boolean isDefaultAttributeSet() {
    if (isDefaultAttributeSet == null) {
      isDefaultAttributeSet =
          cluster.cib.descendants("nvpair").stream()
              .anyMatch(pair -> DEFAULT_PING_ATTRIBUTE.equals(pair.get("name")));
    }
    return isDefaultAttributeSet;
  }
}
