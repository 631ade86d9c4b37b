package io.rulemaker.admin;

import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.common.Secrets;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.admin.status.IntegrationStates;
import io.rulemaker.admin.status.IntegrationStatus;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.OptionAliases;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Reply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Queries for the active configuration. */
public final class ConfigurationQueries {
  private final LiveConnection connection;

  ConfigurationQueries(LiveConnection connection) {
    this.connection = connection;
  }

  /**
   * A configured integration.
   *
   * @param parameters the parameters, with secrets redacted
   * @param problem why the integration is currently failing; empty if it works
   */
  public record IntegrationState(
      String id,
      String kind,
      boolean receives,
      Map<String, String> parameters,
      String problem,
      IntegrationStatus status) {}

  /** Returns the parts of the configuration that match {@link ConfigurationView} selectors. */
  public ConfigurationView select(List<String> selectors) {
    return ConfigurationView.of(cib(), selectors);
  }

  /** Returns the whole configuration, with secrets redacted and without the HTTPS users. */
  public ConfigurationView redacted() {
    Element cib = cib();
    Secrets secrets = new Secrets();
    secrets.learn(cib);
    Element shown = ConfigurationView.of(cib, List.of()).cib();
    ConsoleSettings.removeFrom(shown.child("configuration"));
    return new ConfigurationView(secrets.redacted(shown), List.of());
  }

  /**
   * Returns the name-value pairs of a resource or node, such as its parameters.
   *
   * @param owner the resource or node
   * @param names the names to look up, each of which must be set; empty to return all pairs
   */
  public Map<String, String> values(ValueSet set, String owner, List<String> names) {
    return pick(set.read(cib(), owner), names, set.label() + " of '" + owner + "'");
  }

  /** Returns the named transient attributes of a node, or all of them if the list is empty. */
  public Map<String, String> transientAttributes(String node, List<String> names) {
    Element cib = cib();
    Cibs.requireNode(cib, node);
    return pick(
        NodeState.of(cib, node).attributes(), names, "transient attributes of '" + node + "'");
  }

  /**
   * Returns the {@code permanent} and {@code transient} attributes and the {@code utilization} of a
   * node, under those keys and without secrets.
   */
  public Map<String, Map<String, String>> nodeValues(String node) {
    Element cib = cib();
    Cibs.requireNode(cib, node);
    // A remote or guest node need not have an entry of its own.
    boolean listed =
        cib.child("configuration").childrenOf("nodes", "node").stream()
            .anyMatch(each -> node.equals(each.get("uname")));
    Map<String, Map<String, String>> values = new LinkedHashMap<>();
    values.put("permanent", listed ? redacted(ValueSet.NODE_ATTRIBUTES.read(cib, node)) : Map.of());
    values.put("transient", redacted(NodeState.of(cib, node).attributes()));
    values.put("utilization", listed ? ValueSet.NODE_UTILIZATION.read(cib, node) : Map.of());
    return values;
  }

  /** Returns the named cluster properties, or all of them if the list is empty. */
  public Map<String, String> properties(List<String> names) {
    Map<String, String> all = Cibs.properties(cib());
    Map<String, String> resolved = OptionAliases.resolve(new LinkedHashMap<>(all));
    names.forEach(
        name -> all.compute(name, (key, value) -> resolved.get(OptionAliases.nameOf(key))));
    return pick(all, names, "cluster properties");
  }

  private static Map<String, String> pick(
      Map<String, String> all, List<String> names, String label) {
    Map<String, String> picked = new LinkedHashMap<>();
    for (String name : names.isEmpty() ? all.keySet() : names) {
      if (!all.containsKey(name)) {
        throw NOT_FOUND.exception("'%s' is not set. The %s are %s.", name, label, all.keySet());
      }
      picked.put(name, all.get(name));
    }
    return picked;
  }

  public List<IntegrationState> integrations() {
    Reply.State state = connection.state();
    List<IntegrationState> states = new ArrayList<>();
    for (Integration each : Integration.of(state.cib())) {
      IntegrationStatus status = IntegrationStates.of(each, state, Cibs.nowSeconds());
      states.add(
          new IntegrationState(
              each.id(),
              each.kind().text(),
              each.receives(),
              redacted(each.parameters()),
              status.problem(),
              status));
    }
    return states;
  }

  /** Returns the role of each HTTPS user. Returns no users if ACLs restrict the caller. */
  public Map<String, String> consoleUsers() {
    Map<String, String> roles = new TreeMap<>();
    ConsoleSettings.of(cib().child("configuration"))
        .users()
        .forEach((name, account) -> roles.put(name, account.role()));
    return roles;
  }

  /** Returns an integration, including its secrets. */
  public Integration integration(String id) {
    return Integration.of(cib()).stream()
        .filter(each -> each.id().equals(id))
        .findFirst()
        .orElseThrow(
            () ->
                NOT_FOUND.exception(
                    "Integration '%s' not found. See 'rulemaker integration list'.", id));
  }

  private static Map<String, String> redacted(Map<String, String> values) {
    Map<String, String> shown = new TreeMap<>();
    values.forEach((name, value) -> shown.put(name, Secrets.shown(name, value)));
    shown.computeIfPresent(
        Integration.AUTHORITY, (name, value) -> value.contains("\n") ? "(PEM text)" : value);
    return shown;
  }

  private Element cib() {
    return connection.state().cib();
  }
}
