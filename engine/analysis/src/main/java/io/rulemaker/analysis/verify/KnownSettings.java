package io.rulemaker.analysis.verify;

import io.rulemaker.cib.option.OptionDefinition;
import io.rulemaker.cib.option.OptionDefinition.Flag;
import io.rulemaker.cib.option.OptionGroup;
import io.rulemaker.scheduler.model.Problem.Severity;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The elements, attributes and options of a configuration, and whether the cluster reads them. They
 * are listed in {@code settings.txt}, which also describes its format, and in {@link OptionGroup}.
 */
public final class KnownSettings {
  /**
   * A setting that has no effect.
   *
   * @param harmless the value that describes what the cluster does anyway; empty if there is none
   */
  record Ignored(Severity severity, String harmless, String remedy) {}

  // Each of these maps a tag or place to its names, and each name to its type or an empty string.
  private static final Map<String, Map<String, String>> ATTRIBUTES = new HashMap<>();
  private static final Map<String, Map<String, String>> CHILDREN = new HashMap<>();
  private static final Map<String, Map<String, String>> OPTIONS = new HashMap<>();

  private static final Map<String, Map<String, Ignored>> IGNORED = new HashMap<>();

  static {
    addOptions("property", OptionGroup.clusterProperties());
    addOptions("meta", OptionGroup.metaAttributes());
    addOptions("clone-meta", OptionGroup.CLONE.options());
    addOptions("operation", OptionGroup.OPERATION.options());
    addOptions("parameter", OptionGroup.FENCING.options());
    addOptions("alert-meta", OptionGroup.ALERT.options());
    try (InputStream table = KnownSettings.class.getResourceAsStream("settings.txt")) {
      new String(table.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .forEach(line -> addRow(line.split("\\|", -1)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private KnownSettings() {}

  private static void addOptions(String place, List<OptionDefinition> options) {
    for (OptionDefinition option : options) {
      String type = option.values().isEmpty() ? option.type() : String.join(",", option.values());
      for (String name : option.names()) {
        if (option.is(Flag.IGNORED)) {
          entries(IGNORED, place).put(name, new Ignored(Severity.WARNING, "", "remove it"));
        } else {
          entries(OPTIONS, place).put(name, option.is(Flag.CHECKED) ? type : "");
        }
      }
    }
  }

  private static void addRow(String[] columns) {
    List<String> head = List.of(columns[0].strip().split(" "));
    Map<String, String> names = names(columns[1]);
    for (String where : head.subList(1, head.size())) {
      switch (head.get(0)) {
        case "element" -> {
          entries(ATTRIBUTES, where).putAll(names);
          entries(CHILDREN, where).putAll(names(columns[2]));
        }
        default -> {
          Severity severity = Severity.valueOf(head.get(0).toUpperCase(Locale.ROOT));
          names.forEach(
              (name, harmless) ->
                  entries(IGNORED, where)
                      .put(name, new Ignored(severity, harmless, columns[2].strip())));
        }
      }
    }
  }

  private static <T> Map<String, T> entries(Map<String, Map<String, T>> table, String where) {
    return table.computeIfAbsent(where, key -> new LinkedHashMap<>());
  }

  /** Parses words of the form {@code NAME[=TEXT]}. */
  private static Map<String, String> names(String column) {
    Map<String, String> names = new LinkedHashMap<>();
    for (String word : column.split(" ", -1)) {
      String[] parts = word.split("=", 2);
      if (!word.isEmpty()) {
        names.put(parts[0], parts.length > 1 ? parts[1] : "");
      }
    }
    return names;
  }

  /** Returns whether the table describes the content of the elements with a tag. */
  static boolean describes(String tag) {
    return ATTRIBUTES.containsKey(tag);
  }

  /** Returns the types of a described element's attributes, by name. */
  static Map<String, String> attributes(String tag) {
    return ATTRIBUTES.get(tag);
  }

  /** Returns the tags that the children of an element can have; empty for an unknown element. */
  public static List<String> children(String tag) {
    return List.copyOf(CHILDREN.getOrDefault(tag, Map.of()).keySet());
  }

  /** Returns the names of the options that the cluster reads in a place, such as {@code meta}. */
  static List<String> options(String place) {
    return List.copyOf(OPTIONS.get(place).keySet());
  }

  /** Returns whether the table lists an option in a place, even as one without effect. */
  public static boolean isOption(String place, String name) {
    return OPTIONS.get(place).containsKey(name) || ignored(place, name) != null;
  }

  /** Returns whether the table lists an attribute for the elements with a tag. */
  public static boolean isAttribute(String tag, String name) {
    return describes(tag) && attributes(tag).containsKey(name);
  }

  /** Returns the type of an option, or an empty string if its value is not checked here. */
  static String typeOf(String place, String option) {
    return OPTIONS.getOrDefault(place, Map.of()).getOrDefault(option, "");
  }

  /** Returns the entry for a setting that has no effect in a place or element, or null. */
  static Ignored ignored(String where, String name) {
    return IGNORED.getOrDefault(where, Map.of()).get(name);
  }
}
