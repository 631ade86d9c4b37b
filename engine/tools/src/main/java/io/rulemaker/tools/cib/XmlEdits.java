package io.rulemaker.tools.cib;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Score;
import io.rulemaker.tools.common.CibXml;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Applies the edits of {@code cibadmin} to a part of a CIB. Elements match by tag and ID. */
final class XmlEdits {
  private XmlEdits() {}

  /** Returns the children of the input if it is the section itself, and otherwise the input. */
  static List<Element> objects(Element input, String scope) {
    return input.is(scope) ? input.children() : List.of(input);
  }

  /** Returns the child that prevents the creation of an object, or null. */
  static Element existing(Element parent, Element object) {
    return parent.children().stream()
        .filter(child -> selects(object, child))
        .findFirst()
        .orElse(null);
  }

  /** Merges the input into the first matching element, and returns whether there is one. */
  static boolean modify(Element root, Element input) {
    Optional<Element> match = first(root, element -> CibXml.correspond(input, element));
    match.ifPresent(element -> merge(element, input));
    return match.isPresent();
  }

  /** Appends a copy of an object. Increment expressions in the copy are evaluated from zero. */
  static void add(Element parent, Element object) {
    Element added = parent.add(object.copy());
    added.walk(
        element ->
            element
                .copyWithoutChildren()
                .forEachAttribute((name, value) -> element.set(name, evaluate(name, value, null))));
  }

  private static void merge(Element target, Element input) {
    input.forEachAttribute(
        (name, value) -> target.set(name, evaluate(name, value, target.get(name))));
    for (Element child : input.children()) {
      Element match = existing(target, child);
      merge(match == null ? target.add(new Element(child.name())) : match, child);
    }
  }

  /** Evaluates {@code NAME++} and {@code NAME+=N}, which add to the current value. */
  private static String evaluate(String name, String value, String current) {
    if (!value.startsWith(name + "++") && !value.startsWith(name + "+=")) {
      return value;
    }
    int increment =
        value.startsWith(name + "++")
            ? 1
            : Score.parse(value.substring(name.length() + 2)).orElse(0);
    return Integer.toString(Score.clamp((long) Score.parse(current).orElse(0) + increment));
  }

  /** Replaces the first matching element, and returns whether there is one. */
  static boolean replace(Element root, Element input) {
    Optional<Element> match =
        first(root, element -> element.parent() != null && selects(input, element));
    match.ifPresent(element -> element.replaceWith(input.copy()));
    return match.isPresent();
  }

  /** Deletes the first element that has the tag and all attributes of the input. */
  static void delete(Element root, Element input) {
    first(root, element -> isLike(input, element)).ifPresent(Element::detach);
  }

  private static boolean isLike(Element input, Element element) {
    return element.is(input.name())
        && IntStream.range(0, input.attributeCount())
            .allMatch(i -> input.attributeValue(i).equals(element.get(input.attributeName(i))));
  }

  /** Returns whether an input selects an element. An input without an ID selects by tag alone. */
  private static boolean selects(Element input, Element element) {
    return CibXml.correspond(input, element)
        || (input.id() == null && !input.isComment() && element.is(input.name()));
  }

  private static Optional<Element> first(Element root, Predicate<Element> condition) {
    return root.findAll(condition).stream().findFirst();
  }
}
