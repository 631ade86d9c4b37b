package io.rulemaker.scheduler.fence;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.PosixPattern;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One level of the fencing topology (L-31): a list of devices that must all succeed.
 *
 * @param kind how the level selects its targets
 * @param index 1 to 9; lower levels are tried first
 * @param name the node or attribute name
 * @param value the attribute value; null for other kinds
 * @param pattern the pattern for node names; null for other kinds
 * @param devices the device ids, in the order in which they are used
 */
public record FencingLevel(
    Kind kind, int index, String name, String value, PosixPattern pattern, List<String> devices) {

  /** How a level selects its targets, in order of precedence. */
  public enum Kind {
    NAME,
    PATTERN,
    ATTRIBUTE
  }

  /**
   * Parses a {@code <fencing-level>} element.
   *
   * @throws IllegalArgumentException if the level lacks a valid index, devices or target; the
   *     message is for the operator
   */
  static FencingLevel read(Element element) {
    int index = (int) Integers.parse(element.get("index")).orElse(0);
    List<String> devices =
        Stream.of(element.get("devices", "").split(","))
            .map(String::strip)
            .filter(device -> !device.isEmpty())
            .toList();
    if (index < 1 || index > 9 || devices.isEmpty()) {
      throw invalid(element, "it requires an index from 1 to 9 and at least one device");
    }
    if (element.has("target")) {
      return new FencingLevel(Kind.NAME, index, element.get("target"), null, null, devices);
    }
    if (element.has("target-pattern")) {
      return new FencingLevel(Kind.PATTERN, index, null, null, pattern(element), devices);
    }
    if (element.has("target-attribute")) {
      String value = element.get("target-value", "");
      return new FencingLevel(
          Kind.ATTRIBUTE, index, element.get("target-attribute"), value, null, devices);
    }
    throw invalid(element, "it has no target");
  }

  private static PosixPattern pattern(Element element) {
    String text = element.get("target-pattern");
    PosixPattern pattern = PosixPattern.compile(text, true);
    if (pattern == null) {
      throw invalid(element, "target-pattern '" + text + "' is not a valid regular expression");
    }
    return pattern;
  }

  private static IllegalArgumentException invalid(Element level, String why) {
    return new IllegalArgumentException("fencing level '" + level.id() + "' is ignored: " + why);
  }

  /** Returns whether the level applies to a node with these attributes. */
  boolean isFor(String node, Map<String, String> attributes) {
    return switch (kind) {
      case NAME -> name.equalsIgnoreCase(node);
      case PATTERN -> pattern.matchesAnywhere(node);
      case ATTRIBUTE -> value.equals(attributes.get(name));
    };
  }
}
