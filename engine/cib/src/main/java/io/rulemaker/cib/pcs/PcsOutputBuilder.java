package io.rulemaker.cib.pcs;

import io.rulemaker.cib.Element;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Builds text in the pcs output format, indented by two spaces per level. */
final class PcsOutputBuilder {
  private final StringBuilder text = new StringBuilder();
  private final Set<Element> selected = new LinkedHashSet<>();
  private final boolean showIds;

  PcsOutputBuilder(boolean showIds) {
    this.showIds = showIds;
  }

  /** Records that the text describes the given elements, and returns them. */
  List<Element> select(List<Element> elements) {
    selected.addAll(elements);
    return elements;
  }

  void add(int level, String line) {
    text.append("  ".repeat(level)).append(line.stripTrailing()).append('\n');
  }

  /** Adds a line, followed by the element's ID if IDs are enabled. */
  void add(int level, String line, Element shown) {
    add(level, line + id(shown));
  }

  /** Adds an empty line between sections. */
  void space() {
    if (!text.isEmpty()) {
      text.append('\n');
    }
  }

  String id(Element shown) {
    return showIds && shown.id() != null ? " (id:" + shown.id() + ")" : "";
  }

  /** Returns the {@code NAME=VALUE} pairs of a block, sorted by name. */
  static Map<String, String> pairs(Element block) {
    Map<String, String> pairs = new TreeMap<>();
    for (Element pair : block.children("nvpair")) {
      pairs.put(pair.get("name", ""), pair.get("value", ""));
    }
    return pairs;
  }

  static String pair(String name, String value) {
    return name + "=" + (value.matches("\\S+") ? value : "\"" + value + "\"");
  }

  /** Adds one {@code NAME=VALUE} line per pair. */
  void addPairs(int level, Map<String, String> pairs) {
    pairs.forEach((name, value) -> add(level, pair(name, value)));
  }

  static String formatInline(Map<String, String> pairs) {
    return pairs.entrySet().stream()
        .map(pair -> pair(pair.getKey(), pair.getValue()))
        .collect(Collectors.joining(" "));
  }

  /** Returns an element's attributes sorted by name, with legacy role names replaced. */
  static Map<String, String> attributes(Element element, String... excluded) {
    Map<String, String> pairs = new TreeMap<>();
    element.forEachAttribute((name, value) -> pairs.put(name, role(name, value)));
    pairs.keySet().removeAll(List.of(excluded));
    return pairs;
  }

  /** Formats {@link #attributes} on one line. */
  static String sortedAttributes(Element element, String... excluded) {
    return formatInline(attributes(element, excluded));
  }

  /** Returns an attribute value, replacing a legacy role name with the current one. */
  static String role(String attribute, String value) {
    Map<String, String> current = Map.of("Master", "Promoted", "Slave", "Unpromoted");
    return attribute.endsWith("role") ? current.getOrDefault(value, value) : value;
  }

  /** Formats an element's attributes on one line, in their original order and without the ID. */
  static String written(Element element) {
    Map<String, String> pairs = new LinkedHashMap<>();
    element.forEachAttribute(pairs::put);
    pairs.remove("id");
    return formatInline(pairs);
  }

  PcsPrinter.Listing build() {
    return new PcsPrinter.Listing(text.toString(), List.copyOf(selected));
  }
}
