package io.rulemaker.cib.edit;

import io.rulemaker.cib.Element;
import java.util.Set;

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
      for (Element fresh : section.children()) {
        put(target, target.getOrCreateChild(section.name()), fresh.copy());
      }
    }
  }

  /**
   * Overlays elements onto the existing elements with the same IDs. Attributes and children that
   * are not mentioned are kept.
   *
   * @param target the configuration to modify
   * @param given an element with an ID, or a wrapper that contains such elements
   */
  public static void overlayOnto(Element target, Element given) throws EditException {
    boolean wrapper = given.id() == null;
    Element known = wrapper ? null : known(target, target.getOrCreateChild("nodes"), given);
    if (wrapper) {
      for (Element child : given.children()) {
        overlayOnto(target, child);
      }
    } else if (known != null && known.is(given.name())) {
      overlay(known, given);
    } else {
      throw new EditException(
          EditException.Kind.NO_SUCH_THING, "cannot update " + given + ": it does not exist");
    }
  }

  private static void overlay(Element known, Element given) {
    given.forEachAttribute(known::set);
    for (Element child : given.children()) {
      known.children(child.name()).stream()
          .filter(each -> child.id() == null || child.id().equals(each.id()))
          .findFirst()
          .ifPresentOrElse(same -> overlay(same, child), () -> known.add(child.copy()));
    }
  }

  private static void put(Element target, Element section, Element fresh) throws EditException {
    Element old = known(target, section, fresh);
    if (old == null) {
      rejectDuplicateResource(target, fresh);
      section.add(fresh);
      return;
    }
    if (!old.is(fresh.name())) {
      throw new EditException(
          EditException.Kind.EXISTS,
          "id [" + fresh.id() + "] is already used by " + old + "; choose another id for " + fresh);
    }
    if (OPTIONS.contains(fresh.name())
        && old.child("rule") == null
        && fresh.child("rule") == null) {
      mergeOptions(new ConfigurationTree(target), old, fresh);
      return;
    }
    if (fresh.is("node")) {
      fresh.set("uname", old.get("uname"));
    }
    Element parent = old.parent();
    int position = parent.children().indexOf(old);
    old.detach();
    rejectDuplicateResource(target, fresh);
    parent.insert(position, fresh);
  }

  private static Element known(Element target, Element section, Element fresh) {
    if (fresh.is("node")) {
      String key = fresh.has("uname") ? "uname" : "id";
      return section.children("node").stream()
          .filter(node -> node.get(key, "").equals(fresh.get(key)))
          .findFirst()
          .orElse(null);
    }
    return fresh.id() == null ? null : new ConfigurationTree(target).find(fresh.id());
  }

  private static void mergeOptions(ConfigurationTree tree, Element old, Element fresh) {
    for (Element pair : fresh.children("nvpair")) {
      Element known =
          old.children("nvpair").stream()
              .filter(p -> pair.get("name", "").equals(p.get("name")))
              .findFirst()
              .orElse(null);
      if (known != null) {
        known.set("value", pair.get("value"));
      } else {
        String id = tree.unusedId(pair.id());
        old.add(pair.copy()).set("id", id);
      }
    }
  }

  /**
   * Rejects a child resource that already exists elsewhere in the configuration, because it would
   * be duplicated.
   */
  private static void rejectDuplicateResource(Element target, Element fresh) throws EditException {
    ConfigurationTree tree = new ConfigurationTree(target);
    for (Element child : fresh.children()) {
      if (ConfigurationTree.isResource(child)) {
        if (child.id() != null && tree.findResource(child.id()) != null) {
          throw new EditException(
              EditException.Kind.EXISTS,
              "resource [" + child.id() + "] already exists outside [" + fresh.id() + "]");
        }
        rejectDuplicateResource(target, child);
      }
    }
  }

  /**
   * Adds the nodes of {@code before} that are missing from the target, since they are still part of
   * the cluster.
   */
  public static void keepNodes(Element target, Element before) {
    Element known = before.child("nodes");
    if (known == null) {
      return;
    }
    Element nodes = target.getOrCreateChild("nodes");
    for (Element node : known.children("node")) {
      boolean missing =
          nodes.children("node").stream()
              .noneMatch(n -> node.get("uname", "").equals(n.get("uname")));
      if (missing) {
        nodes.add(node.copy());
      }
    }
  }
}
