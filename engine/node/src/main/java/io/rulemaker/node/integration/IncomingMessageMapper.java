package io.rulemaker.node.integration;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.hash.Hashing;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.Limit;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.controller.Event.AttributeChanged;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.transport.WireFormat;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Converts a message from an external system into transient node attributes, which policies and
 * location rules can match. Attribute names are prefixed with the integration name, so they cannot
 * collide with the cluster's own attributes, such as {@code standby}.
 */
public final class IncomingMessageMapper {
  /** The maximum number of attributes that one integration can set on one node. */
  private static final int MAX_ATTRIBUTES = 100;

  private static final int MAX_NAME_LENGTH = 200;
  private static final String NAME = "[A-Za-z0-9_.:-]{1," + MAX_NAME_LENGTH + "}";

  private final Integration integration;
  private final Element cib;
  private final NodeMatcher nodes;
  private final FiringAlerts alerts;
  private final Map<String, Set<String>> namesByNode = new HashMap<>();

  /**
   * The effect of a message.
   *
   * @param changes the attributes, and the private records of {@link FiringAlerts}
   * @param skipped why each invalid alert was left out
   * @param fromAlerts whether the attributes were computed from the firing alerts
   */
  public record Mapped(List<AttributeChanged> changes, List<String> skipped, boolean fromAlerts) {
    /** Returns the changes that rules can see. */
    public List<AttributeChanged> attributes() {
      return changes.stream().filter(change -> !change.forAgents()).toList();
    }
  }

  private IncomingMessageMapper(
      Integration integration, Element cib, Function<String, List<InetAddress>> resolver) {
    this.integration = integration;
    this.cib = cib;
    this.nodes = new NodeMatcher(cib, resolver);
    this.alerts = new FiringAlerts(cib);
  }

  /**
   * Parses a message. It is either a Prometheus Alertmanager notification, or an object or list of
   * objects with {@code node}, {@code name} and {@code value}. Integration parameters with those
   * names override how each field is obtained.
   *
   * @param cib the current CIB
   * @param resolver returns the addresses of a node's host name
   * @throws IllegalArgumentException if the message is invalid, with a one-line reason
   */
  public static Mapped read(
      Integration integration,
      String message,
      Element cib,
      Function<String, List<InetAddress>> resolver) {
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
    IncomingMessageMapper incoming = new IncomingMessageMapper(integration, cib, resolver);
    return json.path("alerts").isArray()
        ? incoming.notification(json.path("alerts"))
        : incoming.plain(json.isArray() ? json : List.of(json));
  }

  /** Converts the valid alerts. Alertmanager would not repeat a notification that is refused. */
  private Mapped notification(JsonNode list) {
    List<AttributeChanged> changes = new ArrayList<>();
    List<String> skipped = new ArrayList<>();
    List<FiringAlerts.Alert> affected = new ArrayList<>();
    for (JsonNode alert : list) {
      try {
        if ("resolved".equals(alert.path("status").asText())) {
          for (FiringAlerts.Alert each : resolved(alert)) {
            changes.add(alerts.resolve(each));
            affected.add(each);
          }
        } else {
          Optional<FiringAlerts.Alert> firing = identity(alert);
          if (firing.isPresent()) {
            changes.add(fire(firing.get(), alert.path("labels").path("severity").asText("firing")));
            affected.add(firing.get());
          }
        }
      } catch (IllegalArgumentException e) {
        skipped.add(String.valueOf(e.getMessage()));
      }
      requireWithinLimit(changes.size());
    }
    affected.stream()
        .map(each -> alerts.attribute(each.node(), each.attribute()))
        .distinct()
        .forEach(changes::add);
    return new Mapped(changes, skipped, !changes.isEmpty());
  }

  private AttributeChanged fire(FiringAlerts.Alert alert, String severity) {
    requireValidValue(alert.attribute(), severity);
    reserve(alert.node(), alert.attribute());
    return alerts.fire(alert, severity);
  }

  /** Prefers the records, because the address of a node may no longer resolve as it did. */
  private List<FiringAlerts.Alert> resolved(JsonNode alert) {
    String key = key(alert);
    List<FiringAlerts.Alert> recorded = alerts.matching(each -> each.key().equals(key));
    return recorded.isEmpty() ? identity(alert).stream().toList() : recorded;
  }

  /** Identifies an alert; empty if its host is not a cluster node. */
  private Optional<FiringAlerts.Alert> identity(JsonNode alert) {
    JsonNode labels = alert.path("labels");
    String name = labels.path("alertname").asText().replaceAll("[^A-Za-z0-9_.:-]", "_");
    String shortened = name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH));
    return nodes
        .node(labels.path("node").asText(labels.path("instance").asText()))
        .map(node -> new FiringAlerts.Alert(node, attributeName(shortened), key(alert)));
  }

  /** Alertmanager identifies an alert by all of its labels, which its fingerprint stands for. */
  private String key(JsonNode alert) {
    Map<String, JsonNode> labels = new TreeMap<>();
    alert.path("labels").properties().forEach(each -> labels.put(each.getKey(), each.getValue()));
    String fingerprint = alert.path("fingerprint").asText();
    String identity = integration.id() + " " + (fingerprint.isEmpty() ? labels : fingerprint);
    return Hashing.sha256().hashString(identity, UTF_8).toString().substring(0, 16);
  }

  private Mapped plain(Iterable<JsonNode> objects) {
    List<AttributeChanged> changes = new ArrayList<>();
    int count = 0;
    for (JsonNode json : objects) {
      requireWithinLimit(++count);
      String host = Objects.requireNonNullElse(field(json, "node"), "");
      String node = nodes.node(host).orElse(null);
      if (node == null) {
        throw new IllegalArgumentException(
            "unknown node '" + host + "'; expected one of " + nodes.nodes());
      }
      String name = attributeName(Objects.requireNonNullElse(field(json, "name"), ""));
      String value = field(json, "value");
      if (value == null) {
        namesOn(node).remove(name);
        // This is the remedy for an alert whose resolution was never sent.
        alerts
            .matching(each -> each.node().equals(node) && each.attribute().equals(name))
            .forEach(each -> changes.add(alerts.resolve(each)));
      } else {
        requireValidValue(name, value);
        reserve(node, name);
      }
      changes.add(new AttributeChanged(node, name, value));
    }
    return new Mapped(changes, List.of(), false);
  }

  /**
   * Returns the value of a message field, or null if it is missing. An integration parameter with
   * the field's name overrides the lookup: it is a JSON pointer if it starts with a slash, and a
   * literal value otherwise.
   */
  private @Nullable String field(JsonNode json, String name) {
    String mapped = integration.get(name, "/" + name);
    if (!mapped.startsWith("/")) {
      return mapped;
    }
    JsonNode found = json.at(mapped);
    return found.isMissingNode() || found.isNull() ? null : found.asText();
  }

  private String attributeName(String name) {
    if (!name.matches(NAME)) {
      throw new IllegalArgumentException(
          "invalid attribute name '" + name + "': use letters, digits, _ . : -");
    }
    return integration.id() + "-" + name;
  }

  private static void requireValidValue(String name, String value) {
    if (value.length() > Limit.INTEGRATION_VALUE.max()) {
      throw new IllegalArgumentException("'" + name + "': " + Limit.INTEGRATION_VALUE.refusal());
    }
    if (value.chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException("the value of '" + name + "' has a control character");
    }
  }

  private static void requireWithinLimit(int changes) {
    if (changes > Limit.INTEGRATION_CHANGES.max()) {
      throw new IllegalArgumentException(Limit.INTEGRATION_CHANGES.refusal());
    }
  }

  /** Counts an attribute against the quota of its node. */
  private void reserve(String node, String name) {
    Set<String> names = namesOn(node);
    if (!names.contains(name) && names.size() >= MAX_ATTRIBUTES) {
      throw new IllegalArgumentException(
          "integration '%s' may set at most %d attributes on node '%s'; remove some first"
              .formatted(integration.id(), MAX_ATTRIBUTES, node));
    }
    names.add(name);
  }

  /** Returns the names of the attributes that this integration has set on a node. */
  private Set<String> namesOn(String node) {
    return namesByNode.computeIfAbsent(
        node,
        any ->
            NodeState.of(cib, node)
                .attributeNames(integration.id() + "-")
                .collect(Collectors.toCollection(HashSet::new)));
  }
}
