package io.rulemaker.tools.cib;

import io.rulemaker.admin.common.CibSchema;
import io.rulemaker.admin.common.PacemakerRelease;
import io.rulemaker.cib.Element;
import io.rulemaker.tools.common.CibXml;
import java.util.Objects;
import java.util.Optional;

/**
 * A patch in format 1, which Pacemaker uses for documents with no feature set or an old one. It
 * consists of a tree of what is removed and a tree of what is added, and ignores the order of
 * elements.
 */
record LegacyPatch(Element diff) {
  private static final String LAST_FEATURE_SET = "3.0.8";
  private static final String MARKER = "__crm_diff_marker__";
  private static final String REMOVED = "diff-removed";
  private static final String ADDED = "diff-added";

  static boolean isUsedFor(Element source) {
    return !PacemakerRelease.isVersion3()
        && CibSchema.compare(source.get("crm_feature_set", ""), LAST_FEATURE_SET) <= 0;
  }

  /** Returns the patch from the source to the target, or empty if they are equivalent. */
  static Optional<Element> between(Element source, Element target, boolean versioned) {
    Element removed = subtract(source, target, false);
    Element added = subtract(target, source, true);
    if (removed == null && added == null) {
      return Optional.empty();
    }
    Element diff =
        new Element("diff")
            .set("crm_feature_set", CibSchema.FEATURE_SET)
            .set("format", "1")
            .set("digest", Digests.versioned(target));
    addTree(diff.add(new Element(REMOVED)), removed, versioned ? source : new Element("cib"));
    Element root =
        addTree(diff.add(new Element(ADDED)), added, versioned ? target : new Element("cib"));
    withRemovedAttributes(target, source).forEachAttribute(root::set);
    if (!versioned) {
      PatchBuilder.VERSION.forEach(field -> root.set(field, null));
    }
    return Optional.of(diff);
  }

  /** Adds a tree, which may be null, and a version. Returns the {@code cib} element of the part. */
  private static Element addTree(Element part, Element tree, Element version) {
    Optional.ofNullable(tree).ifPresent(part::add);
    Element root = part.getOrCreateChild("cib");
    for (String field : PatchBuilder.VERSION) {
      part.set(field, version.get(field));
      root.set(field, version.get(field));
    }
    return root;
  }

  /** Returns the parts of an element that its counterpart lacks, or null if there are none. */
  private static Element subtract(Element element, Element other, boolean isAddition) {
    if (other == null) {
      return element.isComment()
          ? element.copy()
          : element.copy().set(MARKER, isAddition ? "added:top" : "removed:top");
    }
    Element changed = new Element(element.name()).set("id", element.id());
    int unchanged = changed.attributeCount();
    element.forEachAttribute(
        (name, value) -> {
          if (!value.equals(other.get(name))) {
            changed.set(name, value);
          }
        });
    Element result = isAddition ? withRemovedAttributes(element, other) : changed;
    element.children().stream()
        .map(child -> subtract(child, CibXml.counterpart(child, other), isAddition))
        .filter(Objects::nonNull)
        .forEach(result::add);
    return changed.attributeCount() == unchanged && result.children().isEmpty() ? null : result;
  }

  /**
   * Pacemaker lists removed attributes as added too, so the digest of such a patch never matches.
   */
  private static Element withRemovedAttributes(Element element, Element original) {
    Element copy = element.copyWithoutChildren();
    original.forEachAttribute((name, value) -> copy.set(name, copy.get(name, value)));
    return copy;
  }

  /** Returns the part of the patch that holds the version of the target, or of the source. */
  Element part(boolean ofTarget) {
    return diff.getOrCreateChild(ofTarget ? ADDED : REMOVED);
  }

  /** Applies the patch to a document in place. Only the digest can reveal a mismatched patch. */
  void applyTo(Element document) {
    diff.childrenOf(REMOVED).stream().limit(1).forEach(tree -> remove(document, tree));
    diff.childrenOf(ADDED).stream().limit(1).forEach(tree -> add(document, tree));
  }

  private static void remove(Element element, Element tree) {
    tree.forEachAttribute((name, value) -> element.set(name, name.equals("id") ? value : null));
    for (Element child : tree.children()) {
      Element match = CibXml.counterpart(child, element);
      if (match != null && (child.has(MARKER) || child.isComment())) {
        match.detach();
      } else if (match != null) {
        remove(match, child);
      }
    }
  }

  private static void add(Element element, Element tree) {
    tree.forEachAttribute((name, value) -> element.set(name, null).set(name, value));
    element.set(MARKER, null);
    for (Element child : tree.children()) {
      Element match = CibXml.counterpart(child, element);
      if (match != null) {
        add(match, child);
      } else if (child.has(MARKER) || child.isComment()) {
        element.add(child.copy().set(MARKER, null));
      }
    }
  }
}
