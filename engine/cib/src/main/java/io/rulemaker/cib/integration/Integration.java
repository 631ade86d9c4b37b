package io.rulemaker.cib.integration;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Require;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * An external system that receives events from the cluster or sends messages to it. Integrations
 * are stored in the replicated configuration: {@code <integrations><integration id="pager"
 * kind="webhook"><nvpair name="url" value="…"/></integration></integrations>}.
 *
 * @param id its name
 * @param kind how it is connected
 * @param receives true if the cluster receives messages from it, false if the cluster sends it
 *     events
 * @param parameters the configured parameters
 */
public record Integration(String id, Kind kind, boolean receives, Map<String, String> parameters) {
  /** The name of the configuration section that holds integrations. */
  public static final String SECTION = "integrations";

  private static final String ONE = "integration";
  private static final String NAME = "[A-Za-z][A-Za-z0-9_-]{0,39}";
  private static final String EVENTS = "events";

  /** Parameters that map the fields of incoming messages from a foreign format. */
  private static final Set<String> MAPPING = Set.of("node", "name", "value");

  /** The event kinds accepted by {@link #wants}. */
  public static final List<String> KINDS = List.of("failure", "news", "decision", "incident");

  /** The supported connection types. */
  public enum Kind {
    WEBHOOK(List.of("url"), Set.of("user", "password", "token"), List.of()),
    KAFKA(List.of("brokers", "topic"), Set.of(), List.of("brokers", "topic")),
    MQTT(List.of("server", "topic"), Set.of("user", "password"), List.of("server", "topic")),
    MAIL(List.of("server", "from", "to"), Set.of("user", "password"), null),
    SYSLOG(List.of("server"), Set.of(), null);

    private final List<String> needed;
    private final Set<String> possible;
    private final List<String> requiredReceiveParameters;

    Kind(List<String> needed, Set<String> possible, List<String> requiredReceiveParameters) {
      this.needed = needed;
      this.possible = possible;
      this.requiredReceiveParameters = requiredReceiveParameters;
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

  /** Returns why this integration cannot be used, in one line; empty if it can. */
  public Optional<String> problem() {
    if (!id.matches(NAME)) {
      return Optional.of(
          "invalid name [" + id + "]: expected a letter followed by letters, digits, - or _");
    }
    List<String> needed = receives ? kind.requiredReceiveParameters : kind.needed;
    if (needed == null) {
      return Optional.of(
          "[" + kind.text() + "] does not support incoming events; use webhook, kafka or mqtt");
    }
    for (String name : needed) {
      if (parameters.getOrDefault(name, "").isBlank()) {
        return Optional.of(
            kind.text() + " requires " + String.join(", ", needed) + ": add " + name + "=…");
      }
    }
    for (String name : parameters.keySet()) {
      if (!knows(name)) {
        Set<String> known = new TreeSet<>(needed);
        known.addAll(receives ? MAPPING : Set.of(EVENTS));
        known.addAll(kind.possible);
        return Optional.of(
            "unknown parameter [" + name + "] for " + kind.text() + "; expected one of " + known);
      }
    }
    for (String event : events()) {
      if (!KINDS.contains(event)) {
        return Optional.of("unknown event kind [" + event + "]; expected one of " + KINDS);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether a parameter is supported. For Kafka, any name with a dot, such as {@code
   * security.protocol}, is accepted as a Kafka client property.
   */
  private boolean knows(String name) {
    return (receives ? kind.requiredReceiveParameters : kind.needed).contains(name)
        || kind.possible.contains(name)
        || (receives ? MAPPING.contains(name) : name.equals(EVENTS))
        || kind == Kind.KAFKA && name.indexOf('.') > 0;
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

  /**
   * Returns the valid integrations in a CIB, in configuration order.
   *
   * @param cib the whole CIB; null if there is none
   */
  public static List<Integration> of(Element cib) {
    Element configuration = cib == null ? null : cib.child("configuration");
    Element section = configuration == null ? null : configuration.child(SECTION);
    List<Integration> found = new ArrayList<>();
    if (section != null) {
      for (Element child : section.children(ONE)) {
        read(child).filter(one -> one.problem().isEmpty()).ifPresent(found::add);
      }
    }
    return found;
  }

  /** Parses an integration; empty if it has no id or its kind is unknown to this version. */
  private static Optional<Integration> read(Element element) {
    Map<String, String> parameters = new LinkedHashMap<>();
    element
        .children("nvpair")
        .forEach(pair -> parameters.put(pair.get("name", ""), pair.get("value", "")));
    return element.id() == null
        ? Optional.empty()
        : Kind.of(element.get("kind"))
            .map(
                kind ->
                    new Integration(
                        element.id(), kind, "true".equals(element.get("receives")), parameters));
  }

  /** Adds this integration to a configuration, or replaces the one with its name. */
  public void putInto(Element configuration) {
    remove(configuration, id);
    Element element =
        configuration
            .getOrCreateChild(SECTION)
            .add(new Element(ONE))
            .set("id", id)
            .set("kind", kind.text())
            .set("receives", receives ? "true" : null);
    parameters.keySet().stream()
        .sorted()
        .forEach(
            name ->
                element
                    .add(new Element("nvpair"))
                    .set("id", "integration-" + id + "-" + name)
                    .set("name", name)
                    .set("value", parameters.get(name)));
  }

  /**
   * Removes an integration from a configuration and returns whether it existed. The section is kept
   * even if empty, because a configuration without it would retain all previous integrations.
   */
  public static boolean remove(Element configuration, String id) {
    Element section = configuration.child(SECTION);
    if (section == null || section.children(ONE).stream().noneMatch(one -> id.equals(one.id()))) {
      return false;
    }
    section.removeChildren(one -> id.equals(one.id()));
    return true;
  }
}
