package io.rulemaker.controller.alert;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.controller.port.AlertEvent.Kind;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.config.NvSets;
import io.rulemaker.scheduler.config.RuleInput;
import io.rulemaker.scheduler.model.Cluster;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the alerts of a configuration (L-36). */
public final class AlertReader {
  private static final Set<Kind> DEFAULT_KINDS =
      EnumSet.of(Kind.NODE, Kind.FENCING, Kind.RESOURCE, Kind.INCIDENT);
  private static final long DEFAULT_TIMEOUT_MS = 30_000;

  private final Cluster cluster;
  private final List<Alert> alerts = new ArrayList<>();

  private AlertReader(Cluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Returns the enabled alerts of a CIB in document order, one per recipient.
   *
   * @param snapshot the CIB in the newest schema, and the time at which rules are evaluated
   */
  public static List<Alert> read(ClusterSnapshot snapshot) {
    AlertReader reader =
        new AlertReader(new Cluster(snapshot.cib(), snapshot.now(), PolicySet.builtIn()));
    elements(snapshot.cib()).forEach(reader::alert);
    return List.copyOf(reader.alerts);
  }

  /** Returns whether a CIB of any schema version has alerts, without parsing them. */
  public static boolean hasAlerts(Element cib) {
    return !elements(cib).isEmpty();
  }

  private static List<Element> elements(Element cib) {
    Element configuration = cib.child("configuration");
    return configuration == null ? List.of() : configuration.childrenOf("alerts", "alert");
  }

  private void alert(Element alert) {
    List<Element> recipients = alert.children("recipient");
    if (recipients.isEmpty()) {
      add(alert, null);
    }
    recipients.forEach(recipient -> add(alert, recipient));
  }

  private void add(Element alert, @Nullable Element recipient) {
    Map<String, String> meta = merged(recipient, alert, "meta_attributes");
    if (!Booleans.parse(meta.get("enabled")).orElse(true)) {
      return;
    }
    Element select = alert.child("select");
    alerts.add(
        new Alert(
            recipient == null ? alert.id() : alert.id() + "/" + recipient.id(),
            alert.get("path", ""),
            recipient == null ? null : recipient.get("value", ""),
            Durations.interval(meta.get("timeout")).orElse(DEFAULT_TIMEOUT_MS),
            meta.getOrDefault("timestamp-format", Timestamps.DEFAULT),
            select == null ? DEFAULT_KINDS : kinds(select),
            select == null ? Set.of() : attributes(select),
            merged(recipient, alert, "instance_attributes")));
  }

  /** Merges the settings of a recipient and its alert. The recipient's settings take precedence. */
  private Map<String, String> merged(@Nullable Element recipient, Element alert, String tag) {
    Map<String, String> values = new LinkedHashMap<>();
    NvSets.merge(cluster, recipient, tag, RuleInput.none(), values, null);
    NvSets.merge(cluster, alert, tag, RuleInput.none(), values, null);
    return values;
  }

  private static Set<Kind> kinds(Element select) {
    Set<Kind> kinds = EnumSet.noneOf(Kind.class);
    for (Element child : select.children()) {
      switch (child.name()) {
        case "select_nodes" -> kinds.add(Kind.NODE);
        case "select_fencing" -> kinds.add(Kind.FENCING);
        case "select_resources" -> kinds.add(Kind.RESOURCE);
        case "select_attributes" -> kinds.add(Kind.ATTRIBUTE);
        default -> {} // The schema allows no other elements.
      }
    }
    return kinds;
  }

  private static Set<String> attributes(Element select) {
    return select.childrenOf("select_attributes", "attribute").stream()
        .map(attribute -> attribute.get("name", ""))
        .collect(Collectors.toSet());
  }
}
