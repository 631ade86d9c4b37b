package io.rulemaker.scenarios;

import io.rulemaker.engine.value.Durations;
import io.rulemaker.scenarios.Yaml.Entries;
import io.rulemaker.scenarios.Yaml.Items;
import io.rulemaker.scenarios.Yaml.Part;
import io.rulemaker.scenarios.Yaml.Scalar;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/** Provides typed access to the entries of a YAML map and rejects unknown ones. */
final class YamlFields {
  private final String file;
  private final String where;
  private final Entries entries;
  private final Set<String> asked = new HashSet<>();

  private YamlFields(String file, String where, Entries entries) {
    this.file = file;
    this.where = where;
    this.entries = entries;
  }

  /**
   * Returns the fields of a map.
   *
   * @param where a description of the map, used in error messages
   */
  static YamlFields of(String file, String where, Part part) throws ScenarioException {
    if (part instanceof Entries entries) {
      return new YamlFields(file, where, entries);
    }
    throw new ScenarioException(
        file + ":" + part.line() + ": " + where + " must be a map of names and values");
  }

  int line() {
    return entries.line();
  }

  /** Returns the line of a field, or that of the map if the field is absent. */
  int line(String name) {
    return entries.lines().getOrDefault(name, entries.line());
  }

  boolean has(String name) {
    asked.add(name);
    return entries.parts().containsKey(name);
  }

  /** Returns the field names in file order. */
  Set<String> names() {
    return entries.parts().keySet();
  }

  Part part(String name) {
    asked.add(name);
    return entries.parts().get(name);
  }

  /**
   * Rejects any field that has not been read.
   *
   * @param known the valid names to list in the error message
   */
  void done(Set<String> known) throws ScenarioException {
    for (String name : entries.parts().keySet()) {
      if (!asked.contains(name)) {
        throw error(
            name, "[" + name + "] is unknown in " + where + "; there are " + new TreeSet<>(known));
      }
    }
  }

  /** Rejects any field that has not been read. */
  void done() throws ScenarioException {
    done(asked);
  }

  ScenarioException error(String name, String message) {
    return new ScenarioException(file + ":" + line(name) + ": " + message);
  }

  /** Returns a field's string value, or null if the field is absent. */
  String text(String name) throws ScenarioException {
    Part part = part(name);
    if (part == null) {
      return null;
    }
    if (part instanceof Scalar scalar) {
      return scalar.text();
    }
    throw error(name, "[" + name + "] must be a single value");
  }

  String text(String name, String absent) throws ScenarioException {
    String text = text(name);
    return text == null ? absent : text;
  }

  String required(String name) throws ScenarioException {
    String text = text(name);
    if (text == null || text.isEmpty()) {
      throw error(name, where + " needs [" + name + "]");
    }
    return text;
  }

  boolean flag(String name) throws ScenarioException {
    String text = text(name, "false");
    return switch (text) {
      case "true", "yes", "on" -> true;
      case "false", "no", "off" -> false;
      default -> throw error(name, "[" + name + "] must be true or false, not [" + text + "]");
    };
  }

  int number(String name, int absent) throws ScenarioException {
    String text = text(name);
    if (text == null) {
      return absent;
    }
    try {
      return Integer.parseInt(text);
    } catch (NumberFormatException e) {
      throw error(name, "[" + name + "] must be a whole number, not [" + text + "]");
    }
  }

  /** Returns a duration such as {@code 30s}, in ms. */
  long duration(String name, long absent) throws ScenarioException {
    String text = text(name);
    if (text == null) {
      return absent;
    }
    OptionalLong ms = Durations.interval(text);
    if (ms.isEmpty()) {
      throw error(
          name, "[" + name + "] must be a duration such as 30s or 5min, not [" + text + "]");
    }
    return ms.getAsLong();
  }

  /** Returns a field that holds a single value or a list of values, as a list. */
  List<String> texts(String name) throws ScenarioException {
    Part part = part(name);
    return part == null ? List.of() : texts(name, part);
  }

  private List<String> texts(String name, Part part) throws ScenarioException {
    List<String> texts = new ArrayList<>();
    if (part instanceof Scalar scalar) {
      if (!scalar.text().isEmpty()) {
        texts.add(scalar.text());
      }
      return texts;
    }
    if (part instanceof Items items) {
      for (Part item : items.parts()) {
        if (!(item instanceof Scalar scalar)) {
          throw new ScenarioException(
              file + ":" + item.line() + ": [" + name + "] must be a list of single values");
        }
        texts.add(scalar.text());
      }
      return texts;
    }
    throw error(name, "[" + name + "] must be one value or a list of values");
  }

  /** Returns a map of names to values. */
  Map<String, String> map(String name) throws ScenarioException {
    Map<String, String> map = new LinkedHashMap<>();
    if (part(name) != null) {
      YamlFields fields = YamlFields.of(file, "[" + name + "]", part(name));
      for (String key : fields.names()) {
        map.put(key, fields.text(key));
      }
    }
    return map;
  }

  /** Returns a map of names to one or more values. */
  Map<String, List<String>> lists(String name) throws ScenarioException {
    Map<String, List<String>> map = new LinkedHashMap<>();
    if (part(name) != null) {
      YamlFields fields = YamlFields.of(file, "[" + name + "]", part(name));
      for (String key : fields.names()) {
        map.put(key, fields.texts(key));
      }
    }
    return map;
  }

  /** Returns the fields of a nested map. */
  YamlFields fields(String name) throws ScenarioException {
    return YamlFields.of(file, "[" + name + "]", part(name));
  }
}
