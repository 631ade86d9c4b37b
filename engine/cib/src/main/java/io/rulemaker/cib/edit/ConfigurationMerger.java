package io.rulemaker.cib.edit;

import io.rulemaker.cib.Element;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Merges a configuration into another one. */
public final class ConfigurationMerger {
  private static final Set<String> OPTIONS = Set.of("cluster_property_set", "meta_attributes");

  private ConfigurationMerger() {}

  /**
   * Adds the elements of one configuration to another, entirely replacing those with the same ID.
   * Option sets are merged instead: options that are not mentioned are kept.
   *
   * @param target the configuration to modify
   */
  public static void into(Element target, Element loaded) throws EditException {
    for (Element section : loaded.children()) {
      for (Element incoming : section.children()) {
        put(target, target.getOrCreateChild(section.name()), incoming.copy());
      }
    }
    OptionAliases.removeSuperseded(
        target,
        OptionAliases.pairs(loaded).stream()
            .map(pair -> pair.get("name"))
            .collect(Collectors.toSet()));
  }

  private static void put(Element target, Element section, Element incoming) throws EditException {
    Element old = findExisting(target, section, incoming);
    if (old == null) {
      rejectDuplicateResource(target, incoming);
      section.add(incoming);
      return;
    }
    if (!old.is(incoming.name())) {
      throw EditException.exists(
          "id '%s' is already used by %s; choose another id for %s"
              .formatted(incoming.id(), old, incoming));
    }
    if (OPTIONS.contains(incoming.name())
        && old.child("rule") == null
        && incoming.child("rule") == null) {
      mergeOptions(new ConfigurationTree(target), old, incoming);
      return;
    }
    if (incoming.is("node")) {
      incoming.set("uname", old.get("uname"));
    }
    Element parent = old.parent();
    int position = parent.children().indexOf(old);
    old.detach();
    rejectDuplicateResource(target, incoming);
    parent.insert(position, incoming);
  }

  private static Element findExisting(Element target, Element section, Element incoming) {
    if (incoming.is("node")) {
      String key = incoming.has("uname") ? "uname" : "id";
      return section.child("node", key, incoming.get(key));
    }
    return incoming.id() == null ? null : new ConfigurationTree(target).find(incoming.id());
  }

  private static void mergeOptions(ConfigurationTree tree, Element old, Element incoming) {
    for (Element pair : incoming.children("nvpair")) {
      Element known = old.child("nvpair", "name", pair.get("name"));
      if (known != null) {
        known.set("value", pair.get("value"));
      } else {
        String id = tree.unusedId(pair.id());
        old.add(pair.copy()).set("id", id);
      }
    }
  }

  /** Throws if a member of the incoming resource already exists elsewhere in the configuration. */
  private static void rejectDuplicateResource(Element target, Element incoming)
      throws EditException {
    ConfigurationTree tree = new ConfigurationTree(target);
    for (Element member : ConfigurationTree.members(incoming)) {
      if (member.id() != null && tree.findResource(member.id()) != null) {
        throw EditException.exists(
            "resource '" + member.id() + "' already exists outside '" + incoming.id() + "'");
      }
      rejectDuplicateResource(target, member);
    }
  }

  /**
   * Sorts the options of each set in the order of {@code before}, with new options last. Commands
   * append options, so their order reflects only the history of the configuration.
   */
  public static void keepOrder(Element target, Element before) {
    for (String section : List.of("crm_config", "rsc_defaults", "op_defaults")) {
      for (Element old : before.childrenOf(section)) {
        Element set = target.getOrCreateChild(section).child(old.name(), "id", old.id());
        if (set != null && set.child("rule") == null) {
          sortLike(set, old);
        }
      }
    }
  }

  private static void sortLike(Element set, Element model) {
    List<String> names = model.children("nvpair").stream().map(pair -> pair.get("name")).toList();
    List<Element> pairs = new ArrayList<>(set.children("nvpair"));
    // An unsigned comparison sorts the index -1 last.
    pairs.sort(
        Comparator.comparing(pair -> names.indexOf(pair.get("name")), Integer::compareUnsigned));
    pairs.forEach(Element::detach);
    pairs.forEach(set::add);
  }

  /**
   * Copies the nodes of {@code before} that {@code target} lacks. A new configuration must not drop
   * them, because they are still cluster members.
   */
  public static void keepNodes(Element target, Element before) {
    Element known = before.child("nodes");
    if (known == null) {
      return;
    }
    Element nodes = target.getOrCreateChild("nodes");
    for (Element node : known.children("node")) {
      if (nodes.child("node", "uname", node.get("uname")) == null) {
        nodes.add(node.copy());
      }
    }
  }
}
