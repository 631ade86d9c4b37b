package io.rulemaker.cib.integration;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Require;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * An external system that exchanges messages with the cluster. Integrations are stored in the
 * replicated configuration: {@code <integrations><integration id="pager" kind="webhook"><nvpair
 * name="url" value="…"/></integration></integrations>}.
 *
 * @param receives true if the cluster receives messages from the system, false if it sends events
 *     to the system
 */
public record Integration(String id, Kind kind, boolean receives, Map<String, String> parameters) {
  /** The name of the configuration section that holds integrations. */
  public static final String SECTION = "integrations";

  /** The version of the JSON format of outgoing events. */
  public static final int EVENT_FORMAT = 1;

  /** The parameter with the certificate authorities to trust instead of the public ones. */
  public static final String AUTHORITY = "ca";

  private static final String TAG = "integration";
  private static final String NAME = "[A-Za-z][A-Za-z0-9_-]{0,39}";
  private static final String EVENTS = "events";

  /** The parameters that map an incoming message to a node, an attribute name and a value. */
  private static final Set<String> MAPPING = Set.of("node", "name", "value");

  /** The event kinds accepted by {@link #wants}. */
  public static final List<String> KINDS = List.of("failure", "news", "decision", "incident");

  /** The supported connection types. */
  public enum Kind {
    WEBHOOK(List.of("url"), Set.of("user", "password", "token"), List.of()),
    KAFKA(
        List.of("brokers", "topic"), ParameterCheck.KAFKA_PROPERTIES, List.of("brokers", "topic")),
    MQTT(List.of("server", "topic"), Set.of("user", "password"), List.of("server", "topic")),
    MAIL(List.of("server", "from", "to"), Set.of("user", "password"), null),
    SYSLOG(List.of("server"), Set.of(), null);

    private final List<String> requiredToSend;
    private final Set<String> optional;

    /** The parameters required to receive messages, or null if this kind can only send. */
    private final List<String> requiredToReceive;

    Kind(List<String> requiredToSend, Set<String> optional, List<String> requiredToReceive) {
      this.requiredToSend = requiredToSend;
      this.optional = optional;
      this.requiredToReceive = requiredToReceive;
    }

    /** Returns the name used in the configuration. */
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the names of all kinds. */
    public static List<String> texts() {
      return Arrays.stream(values()).map(Kind::text).toList();
    }

    /** Returns the kind with the given name, if any. */
    public static Optional<Kind> of(String text) {
      return Arrays.stream(values()).filter(kind -> kind.text().equals(text)).findFirst();
    }
  }

  public Integration {
    Require.name(id, "id");
    Require.present(kind, "kind");
    parameters = Map.copyOf(parameters);
  }

  /** Validates this integration. Returns a one-line error message, or empty if it is valid. */
  public Optional<String> problem() {
    if (!id.matches(NAME)) {
      return Optional.of(
          "invalid name '" + id + "': expected a letter followed by letters, digits, - or _");
    }
    List<String> required = receives ? kind.requiredToReceive : kind.requiredToSend;
    if (required == null) {
      return Optional.of(
          "'" + kind.text() + "' does not support incoming events; use webhook, kafka or mqtt");
    }
    for (String name : required) {
      if (parameters.getOrDefault(name, "").isBlank()) {
        return Optional.of(
            kind.text() + " requires " + String.join(", ", required) + ": add " + name + "=…");
      }
    }
    Set<String> known = new TreeSet<>(required);
    known.addAll(receives ? MAPPING : Set.of(EVENTS));
    known.addAll(kind.optional);
    if (!receives || kind != Kind.WEBHOOK) {
      known.add(AUTHORITY);
    }
    for (String name : parameters.keySet()) {
      if (!known.contains(name)) {
        return Optional.of(
            "unknown parameter '" + name + "' for " + kind.text() + "; expected one of " + known);
      }
    }
    for (String event : events()) {
      if (!KINDS.contains(event)) {
        return Optional.of("unknown event kind '" + event + "'; expected one of " + KINDS);
      }
    }
    return new ParameterCheck(this).problem();
  }

  private List<String> events() {
    String wanted = parameters.get(EVENTS);
    return wanted == null ? KINDS : List.of(wanted.split(","));
  }

  /** Returns whether the integration subscribes to an event kind, one of {@link #KINDS}. */
  public boolean wants(String event) {
    return !receives && events().contains(event);
  }

  /** Returns the value of a parameter, or {@code absent} if it is not set. */
  public String get(String name, String absent) {
    return parameters.getOrDefault(name, absent);
  }

  /** Returns whether the integration names the certificate authority of its peer. */
  public boolean hasAuthority() {
    return parameters.containsKey(AUTHORITY);
  }

  /** Returns a copy with other parameters. */
  public Integration with(Map<String, String> others) {
    return new Integration(id, kind, receives, others);
  }

  /** Returns why an {@code integration} element is ignored, or empty if it is valid. */
  public static Optional<String> problemOf(Element element) {
    return read(element)
        .map(Integration::problem)
        .orElse(Optional.of("an integration requires an id and one of the kinds " + Kind.texts()));
  }

  /** Returns the valid integrations in a CIB, in configuration order. The CIB may be null. */
  public static List<Integration> of(Element cib) {
    Element configuration = cib == null ? null : cib.child("configuration");
    if (configuration == null) {
      return List.of();
    }
    return configuration.childrenOf(SECTION, TAG).stream()
        .flatMap(element -> read(element).stream())
        .filter(integration -> integration.problem().isEmpty())
        .toList();
  }

  /** Parses an integration; empty if it has no ID or its kind is unknown to this version. */
  private static Optional<Integration> read(Element element) {
    boolean receives = "true".equals(element.get("receives"));
    return Kind.of(element.get("kind"))
        .filter(kind -> element.id() != null)
        .map(kind -> new Integration(element.id(), kind, receives, parametersOf(element)));
  }

  /** Returns the parameters of an {@code integration} element in a new, modifiable map. */
  static Map<String, String> parametersOf(Element element) {
    Map<String, String> parameters = new LinkedHashMap<>();
    for (Element pair : element.children("nvpair")) {
      parameters.put(pair.get("name", ""), pair.get("value", ""));
    }
    return parameters;
  }

  /** Adds this integration to a configuration, replacing any integration with the same ID. */
  public void putInto(Element configuration) {
    Element section = configuration.getOrCreateChild(SECTION);
    section.removeChildren(one -> id.equals(one.id()));
    Element element = section.add(TAG, id);
    element.set("kind", kind.text()).set("receives", receives ? "true" : null);
    for (String name : new TreeSet<>(parameters.keySet())) {
      element.addPair("integration-" + id + "-" + name, name, parameters.get(name));
    }
  }
}
