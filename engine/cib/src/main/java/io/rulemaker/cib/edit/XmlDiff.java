package io.rulemaker.cib.edit;

import io.rulemaker.cib.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Computes the difference between two XML documents, in the format that {@link XmlPatch} applies.
 *
 * <p>Children are matched by tag and ID. If several siblings have the same tag and ID, they cannot
 * be addressed individually, and a change to one of them replaces their parent.
 */
public final class XmlDiff {
  private static final List<String> VERSION = List.of("admin_epoch", "epoch", "num_updates");

  private final Element diff = new Element("diff").set("format", "2");

  private XmlDiff() {}

  /**
   * Returns the element {@code <diff>}, which has one {@code <change>} for each difference.
   *
   * @param versioned whether to record the CIB versions, so that the patch applies only to the
   *     version of {@code source}
   * @throws EditException if the root elements differ in a way that no patch can express
   */
  public static Element between(Element source, Element target, boolean versioned)
      throws EditException {
    if (!source.is(target.name()) || !isPatchable(source, target)) {
      throw new EditException(
          "Cannot compare the documents: their root elements differ or have duplicate children.");
    }
    XmlDiff result = new XmlDiff();
    Element wanted = target.copy();
    if (versioned) {
      Element version = result.diff.add(new Element("version"));
      copyVersion(source, version.add(new Element("source")));
      copyVersion(target, version.add(new Element("target")));
    } else {
      copyVersion(source, wanted);
    }
    result.compare(source, wanted, "/" + source.name());
    return result.diff;
  }

  private static void copyVersion(Element from, Element to) {
    VERSION.forEach(field -> to.set(field, from.get(field)));
  }

  private void compare(Element source, Element target, String path) {
    if (source.contentEquals(target)) {
      return;
    }
    compareAttributes(source, target, path);
    // A position in a patch is relative to the result of all earlier changes. Track the children as
    // they would be at that point.
    List<Element> current = new ArrayList<>();
    for (Element child : source.children()) {
      Element counterpart = counterpart(child, target.children());
      if (counterpart != null && isPatchable(child, counterpart)) {
        current.add(child);
      } else {
        change("delete", path + step(child));
      }
    }
    for (int position = 0; position < target.children().size(); position++) {
      Element wanted = target.children().get(position);
      Element existing = counterpart(wanted, current);
      if (existing == null) {
        change("create", path).set("position", String.valueOf(position)).add(wanted.copy());
        current.add(position, wanted);
        continue;
      }
      if (current.indexOf(existing) != position) {
        change("move", path + step(existing)).set("position", String.valueOf(position));
        current.remove(existing);
        current.add(position, existing);
      }
      compare(existing, wanted, path + step(existing));
    }
  }

  private void compareAttributes(Element source, Element target, String path) {
    Element list = new Element("change-list");
    target.forEachAttribute(
        (name, value) -> {
          if (!value.equals(source.get(name))) {
            attributeChange(list, name, "set").set("value", value);
          }
        });
    source.forEachAttribute(
        (name, value) -> {
          if (!target.has(name)) {
            attributeChange(list, name, "unset");
          }
        });
    if (!list.children().isEmpty()) {
      Element change = change("modify", path);
      change.add(list);
      change.add(new Element("change-result")).add(target.copyWithoutChildren());
    }
  }

  private static Element attributeChange(Element list, String name, String operation) {
    return list.add(new Element("change-attr")).set("name", name).set("operation", operation);
  }

  private Element change(String operation, String path) {
    return diff.add(new Element("change")).set("operation", operation).set("path", path);
  }

  private static boolean isPatchable(Element source, Element target) {
    return hasDistinctChildren(source) && hasDistinctChildren(target)
        || source.contentEquals(target);
  }

  private static boolean hasDistinctChildren(Element parent) {
    return parent.children().stream().map(XmlDiff::step).distinct().count()
        == parent.children().size();
  }

  private static Element counterpart(Element element, List<Element> candidates) {
    return candidates.stream()
        .filter(other -> other.is(element.name()) && Objects.equals(other.id(), element.id()))
        .findFirst()
        .orElse(null);
  }

  private static String step(Element element) {
    return "/" + element.name() + (element.id() == null ? "" : "[@id='" + element.id() + "']");
  }
}
