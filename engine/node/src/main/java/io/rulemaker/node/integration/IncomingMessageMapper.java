package io.rulemaker.node.integration;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.Limit;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.controller.Event.AttributeChanged;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.transport.WireFormat;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Converts messages from an external system into transient node attributes, which policies and
 * location rules can match. Attribute names are prefixed with the integration name, so they cannot
 * collide with the cluster's own attributes, such as {@code standby}.
 */
public record IncomingMessageMapper(Integration integration, Collection<String> nodes) {

  /** The maximum number of attributes that one integration can set on one node. */
  private static final int MAX_ATTRIBUTES = 100;

  private static final String NAME = "[A-Za-z0-9_.:-]{1,200}";

  /**
   * Parses a message. It is either a Prometheus Alertmanager notification, or an object or list of
   * objects with {@code node}, {@code name} and {@code value}. Integration parameters with those
   * names override how each field is obtained.
   *
   * @param cib the current CIB
   * @throws IllegalArgumentException if the message is invalid, with a one-line reason
   */
  public static List<AttributeChanged> read(Integration integration, String message, Element cib) {
    if (message.length() > Limit.INTEGRATION_MESSAGE.max()) {
      throw new IllegalArgumentException(Limit.INTEGRATION_MESSAGE.refusal());
    }
    JsonNode json;
    try {
      json = WireFormat.REQUEST_READER.readTree(message);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(
          "the message is not valid JSON: " + e.getOriginalMessage(), e);
    }
    IncomingMessageMapper incoming = new IncomingMessageMapper(integration, nodes(cib));
    List<AttributeChanged> changes = new ArrayList<>();
    if (json.path("alerts").isArray()) {
      json.get("alerts").forEach(alert -> incoming.alert(alert).ifPresent(changes::add));
    } else if (json.isArray()) {
      json.forEach(each -> changes.add(incoming.plain(each)));
    } else {
      changes.add(incoming.plain(json));
    }
    incoming.requireWithinQuota(changes, cib);
    return changes;
  }

  private static List<String> nodes(Element cib) {
    return NodeState.all(cib).stream().map(NodeState::name).toList();
  }

  private void requireWithinQuota(List<AttributeChanged> changes, Element cib) {
    if (changes.size() > Limit.INTEGRATION_CHANGES.max()) {
      throw new IllegalArgumentException(Limit.INTEGRATION_CHANGES.refusal());
    }
    Map<String, Set<String>> names = new HashMap<>();
    for (AttributeChanged change : changes) {
      Set<String> onNode = names.computeIfAbsent(change.node(), node -> attributeNames(cib, node));
      if (change.value() == null) {
        onNode.remove(change.name());
      } else if (onNode.add(change.name()) && onNode.size() > MAX_ATTRIBUTES) {
        throw new IllegalArgumentException(
            "integration '%s' may set at most %d attributes on node '%s'; remove some first"
                .formatted(integration.id(), MAX_ATTRIBUTES, change.node()));
      }
    }
  }

  /** Returns the names of the attributes that this integration has set on a node. */
  private Set<String> attributeNames(Element cib, String node) {
    return NodeState.of(cib, node).allAttributes().stream()
        .map(NodeState.Attribute::name)
        .filter(name -> name.startsWith(integration.id() + "-"))
        .collect(Collectors.toCollection(HashSet::new));
  }

  /**
   * Converts an alert to an attribute change: sets the attribute if the alert is firing, and
   * removes it if resolved. Returns empty if the host is not a cluster node.
   */
  private Optional<AttributeChanged> alert(JsonNode alert) {
    JsonNode labels = alert.path("labels");
    boolean resolved = "resolved".equals(alert.path("status").asText());
    String value = labels.path("severity").asText("firing");
    return node(labels.path("node").asText(labels.path("instance").asText()))
        .map(node -> change(node, labels.path("alertname").asText(), resolved ? null : value));
  }

  private AttributeChanged plain(JsonNode json) {
    String host = field(json, "node");
    String node = node(host).orElse(null);
    if (node == null) {
      throw new IllegalArgumentException("unknown node '" + host + "'; expected one of " + nodes);
    }
    return change(node, field(json, "name"), field(json, "value"));
  }

  /**
   * Returns the value of a message field, or null if it is missing. An integration parameter with
   * the field's name overrides the lookup: it is a JSON pointer if it starts with a slash, and a
   * literal value otherwise.
   */
  private String field(JsonNode json, String name) {
    String mapped = integration.get(name, "/" + name);
    if (!mapped.startsWith("/")) {
      return mapped;
    }
    JsonNode found = json.at(mapped);
    return found.isMissingNode() || found.isNull() ? null : found.asText();
  }

  private AttributeChanged change(String node, String name, String value) {
    if (name == null || !name.matches(NAME)) {
      throw new IllegalArgumentException(
          "invalid attribute name '" + name + "': use letters, digits, _ . : -");
    }
    if (value != null && value.length() > Limit.INTEGRATION_VALUE.max()) {
      throw new IllegalArgumentException("'" + name + "': " + Limit.INTEGRATION_VALUE.refusal());
    }
    if (value != null && value.chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException("the value of '" + name + "' has a control character");
    }
    return new AttributeChanged(node, integration.id() + "-" + name, value);
  }

  /** Returns the cluster node for an address, which may include a domain and a port. */
  private Optional<String> node(String address) {
    String host = address == null ? "" : address.replaceFirst(":\\d+$", "");
    String shortName = host.replaceFirst("\\..*", "");
    return nodes.contains(host)
        ? Optional.of(host)
        : nodes.stream().filter(shortName::equals).findFirst();
  }
}
