package io.rulemaker.node.integration;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event.AttributeChanged;
import io.rulemaker.controller.status.NodeState;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The alerts that are firing for each node. Several alerts can have one name, and so share one
 * attribute, and they can arrive in separate notifications at different members. Each is therefore
 * recorded in a private attribute of its node, with its severity as the value.
 */
final class FiringAlerts {
  /** The maximum number of alerts that can be firing for one node. */
  static final int MAX_PER_NODE = 1_000;

  private static final Pattern RECORD = Pattern.compile("firing-(\\p{XDigit}{16})-(.+)");

  /** The usual severities, lowest first. Any other ranks between "info" and "warning". */
  private static final List<String> SEVERITIES =
      List.of("none", "info", "", "warning", "error", "critical");

  private static final Comparator<String> BY_SEVERITY =
      Comparator.comparingInt(FiringAlerts::rank).thenComparing(Comparator.naturalOrder());

  private final Map<Alert, String> severities = new LinkedHashMap<>();

  /**
   * The identity of an alert.
   *
   * @param key 16 hexadecimal digits that distinguish it from the others of its attribute
   */
  record Alert(String node, String attribute, String key) {
    AttributeChanged record(@Nullable String severity) {
      return new AttributeChanged(node, "firing-" + key + "-" + attribute, severity, true);
    }
  }

  /** Reads the records in a CIB. Later calls change only this object. */
  FiringAlerts(Element cib) {
    for (NodeState node : NodeState.all(cib)) {
      for (NodeState.Attribute each : node.allAttributes()) {
        Matcher name = RECORD.matcher(each.name());
        if (name.matches() && node.attribute(each.name(), /* forAgents= */ true) != null) {
          severities.put(new Alert(node.name(), name.group(2), name.group(1)), each.value());
        }
      }
    }
  }

  private static int rank(String severity) {
    int known = SEVERITIES.indexOf(severity.toLowerCase(Locale.ROOT));
    return known < 0 ? SEVERITIES.indexOf("") : known;
  }

  List<Alert> matching(Predicate<Alert> condition) {
    return severities.keySet().stream().filter(condition).toList();
  }

  /** Records a firing alert, and returns the change that stores the record. */
  AttributeChanged fire(Alert alert, String severity) {
    if (!severities.containsKey(alert)
        && matching(other -> other.node().equals(alert.node())).size() >= MAX_PER_NODE) {
      throw new IllegalArgumentException(
          "at most " + MAX_PER_NODE + " alerts can be firing for node '" + alert.node() + "'");
    }
    severities.put(alert, severity);
    return alert.record(severity);
  }

  /** Removes an alert, and returns the change that removes the record. */
  AttributeChanged resolve(Alert alert) {
    severities.remove(alert);
    return alert.record(null);
  }

  /** Returns the change that sets an attribute to its highest severity, or removes it. */
  AttributeChanged attribute(String node, String name) {
    String highest =
        severities.entrySet().stream()
            .filter(
                each -> each.getKey().node().equals(node) && each.getKey().attribute().equals(name))
            .map(Map.Entry::getValue)
            .max(BY_SEVERITY)
            .orElse(null);
    return new AttributeChanged(node, name, highest);
  }
}
