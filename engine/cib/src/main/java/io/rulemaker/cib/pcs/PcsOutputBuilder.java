package io.rulemaker.cib.pcs;

import io.rulemaker.cib.Element;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Builds text in the pcs output format, indented by two spaces per level. */
final class PcsOutputBuilder {
  private final StringBuilder text = new StringBuilder();
  private final boolean ids;

  /**
   * Creates an empty buffer.
   *
   * @param ids whether to print ids
   */
  PcsOutputBuilder(boolean ids) {
    this.ids = ids;
  }

  void add(int level, String line) {
    text.append("  ".repeat(level)).append(line.stripTrailing()).append('\n');
  }

  /** Adds a line, followed by the element's id if ids are enabled. */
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
    return ids && shown.id() != null ? " (id:" + shown.id() + ")" : "";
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

  static String formatInline(Map<String, String> pairs) {
    return pairs.entrySet().stream()
        .map(pair -> pair(pair.getKey(), pair.getValue()))
        .collect(Collectors.joining(" "));
  }

  /**
   * Returns an element's attributes sorted by name, except the given ones, with legacy role names
   * replaced.
   */
  static Map<String, String> attributes(Element element, String... without) {
    Map<String, String> pairs = new TreeMap<>();
    element.forEachAttribute((name, value) -> pairs.put(name, role(name, value)));
    pairs.keySet().removeAll(List.of(without));
    return pairs;
  }

  /** Returns an attribute value, replacing a legacy role name with the current one. */
  static String role(String attribute, String value) {
    boolean named = attribute.endsWith("role");
    return named && value.equals("Master")
        ? "Promoted"
        : named && value.equals("Slave") ? "Unpromoted" : value;
  }

  /** Formats an element's attributes on one line, in their original order and without the id. */
  static String written(Element element) {
    Map<String, String> pairs = new LinkedHashMap<>();
    element.forEachAttribute(pairs::put);
    pairs.remove("id");
    return formatInline(pairs);
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
