package io.rulemaker.cib.edit;

import io.rulemaker.cib.Element;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings with which an operator suspends the cluster, a node or a resource for a while:
 * maintenance and standby. The CIB stores them among the desired configuration, but files that omit
 * them do not ask to end them. A setting that depends on a rule is desired configuration.
 */
public final class OperatingState {
  /** The attribute of a saved CIB's status that lists the settings that were active at the time. */
  public static final String SNAPSHOT = "saved-operating-state";

  private enum Scope {
    // An adoption and an upgrade need their properties to end their maintenance mode.
    CLUSTER(
        "cluster_property_set",
        "maintenance-mode",
        "stop-all-resources",
        "before-adoption-maintenance-mode",
        "before-upgrade-maintenance-mode",
        "cluster-upgrade"),
    DEFAULTS("meta_attributes", "maintenance", "is-managed"),
    NODE("instance_attributes", "standby", "maintenance"),
    RESOURCE("meta_attributes", "maintenance", "is-managed");

    private final String setTag;
    private final String names;

    Scope(String setTag, String... names) {
      this.setTag = setTag;
      this.names = String.join("|", names);
    }
  }

  /** Identifies a setting in any version of a configuration. */
  private record Key(Scope scope, String owner, String name) {
    /** Returns the form in which a snapshot lists the setting, up to its value. */
    String prefix() {
      return scope + "/" + word(owner) + "/" + name + "=";
    }
  }

  private record Entry(Key key, Element pair) {
    String text() {
      return key.prefix() + word(pair.get("value", ""));
    }
  }

  /** A snapshot separates its settings with spaces, which no valid name or value contains. */
  private static String word(String text) {
    return text.replaceAll("\\s", "_");
  }

  private final Set<String> referenced;
  private final List<Entry> entries = new ArrayList<>();

  /** Finds the operating state in a {@code <configuration>} element. */
  public OperatingState(Element configuration) {
    this.referenced =
        configuration.findAll(each -> each.has("id-ref")).stream()
            .map(each -> each.get("id-ref"))
            .collect(Collectors.toSet());
    configuration.children("crm_config").forEach(each -> collect(Scope.CLUSTER, "", each));
    configuration.children("rsc_defaults").forEach(each -> collect(Scope.DEFAULTS, "", each));
    for (Element node : configuration.childrenOf("nodes", "node")) {
      collect(Scope.NODE, node.get("uname", node.get("id", "")), node);
    }
    for (Element resource : new ConfigurationTree(configuration).resources()) {
      collect(Scope.RESOURCE, resource.get("id", ""), resource);
    }
  }

  private void collect(Scope scope, String name, Element owner) {
    for (Element pair : owner.grandchildren(scope.setTag, "nvpair")) {
      if (pair.get("name", "").matches(scope.names)
          && pair.parent().child("rule") == null
          && !referenced.contains(pair.id())) {
        entries.add(new Entry(new Key(scope, name, pair.get("name")), pair));
      }
    }
  }

  /** Returns a copy of a {@code <configuration>} element without its operating state. */
  public static Element desired(Element configuration) {
    Element copy = configuration.copy();
    OperatingState state = new OperatingState(copy);
    state.entries.forEach(state::remove);
    return copy;
  }

  private void remove(Entry entry) {
    Element set = entry.pair.parent();
    entry.pair.detach();
    if (set.children().isEmpty() && !referenced.contains(set.id())) {
      set.detach();
    }
  }

  /** Returns the settings with their values, sorted. */
  public List<String> settings() {
    return entries.stream().map(Entry::text).sorted().toList();
  }

  /**
   * Records in a CIB that is saved from a cluster that its operating state only describes that
   * moment. A CIB without a status is a plain configuration, which sets what it contains.
   */
  public static void markAsSnapshot(Element cib) {
    Element status = cib.child("status");
    List<String> settings = new OperatingState(cib.child("configuration")).settings();
    if (status != null && !status.has(SNAPSHOT) && !settings.isEmpty()) {
      status.set(SNAPSHOT, String.join(" ", settings));
    }
  }

  /**
   * Removes the settings of a saved CIB that nobody has edited since {@link #markAsSnapshot}.
   *
   * @return the settings that were edited or deleted, as they were saved
   */
  public static List<String> removeSnapshot(Element cib) {
    Element status = cib.child("status");
    if (status == null || !status.has(SNAPSHOT) || cib.child("configuration") == null) {
      return List.of();
    }
    List<String> saved = new ArrayList<>(List.of(status.get(SNAPSHOT).split(" ")));
    OperatingState state = new OperatingState(cib.child("configuration"));
    for (Entry entry : state.entries) {
      if (saved.remove(entry.text())) {
        state.remove(entry);
      }
    }
    return saved;
  }

  /**
   * Adds the settings that another configuration does not set itself.
   *
   * @param ended settings not to add, whatever their value; see {@link #removeSnapshot}
   */
  public void keepIn(Element target, Collection<String> ended) {
    OperatingState declared = new OperatingState(target);
    for (Entry entry : entries) {
      if (ended.stream().noneMatch(each -> each.startsWith(entry.key.prefix()))) {
        owners(entry, target)
            .filter(owner -> !declared.sets(owner, entry.key.name))
            .toList()
            .forEach(owner -> Counterparts.copyPair(entry.pair, owner, target));
      }
    }
  }

  private boolean sets(Element owner, String name) {
    return entries.stream()
        .anyMatch(each -> each.key.name.equals(name) && each.pair.parent().parent() == owner);
  }

  private Stream<Element> owners(Entry entry, Element target) {
    Element owner = entry.pair.parent().parent();
    ConfigurationTree tree = new ConfigurationTree(target);
    return switch (entry.key.scope) {
      case CLUSTER, DEFAULTS -> Stream.of(target.getOrCreateChild(owner.name()));
      case NODE -> Stream.ofNullable(tree.findNode(entry.key.owner));
      case RESOURCE -> heirs(owner, entry.key.name, tree);
    };
  }

  /** The members of a dissolved or renamed group or clone keep the state that they inherited. */
  private Stream<Element> heirs(Element resource, String name, ConfigurationTree target) {
    Element same = target.findResource(resource.get("id", ""));
    return same != null
        ? Stream.of(same)
        : ConfigurationTree.members(resource).stream()
            .filter(member -> !sets(member, name))
            .flatMap(member -> heirs(member, name, target));
  }
}
