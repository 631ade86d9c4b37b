package io.rulemaker.admin.recipe;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.common.BundledFiles;
import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.common.yaml.YamlFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A configuration template for an application, in which {@code {NAME}} stands for the value of a
 * parameter. A token {@code K={NAME}} is omitted if the parameter has no value.
 *
 * @param title a one-line title
 * @param prepare what the operator must set up on every node beforehand; null if no setup is needed
 * @param parameters the parameters by name, in display order
 * @param configuration statements in crmsh syntax
 */
public record Recipe(
    String title,
    String prepare,
    @JsonSetter(contentNulls = Nulls.FAIL) Map<String, Parameter> parameters,
    String configuration) {

  /** The names of the built-in recipes, starting with the one recommended for new users. */
  public static final List<String> NAMES =
      List.of(
          "web",
          "nginx",
          "haproxy",
          "tomcat",
          "mariadb",
          "mariadb-replicated",
          "postgresql",
          "redis",
          "samba",
          "filesystem",
          "service",
          "address",
          "ping");

  /** The parameter that every recipe must declare. Resource IDs are derived from its value. */
  public static final String NAME = "name";

  /** The placeholder for the names of all cluster nodes. */
  private static final String NODES = "nodes";

  private static final Pattern OPTION = Pattern.compile(" +[\\w-]+=\\{([\\w-]+)\\}");
  private static final Pattern PLACEHOLDER = Pattern.compile("(=?)\\{([\\w-]+)\\}");
  private static final Pattern PLAIN = Pattern.compile("[\\w./:@%+,-]+");

  /**
   * A recipe parameter.
   *
   * @param about a one-line description
   * @param kind the type of its value
   * @param value the default; null if the parameter is required, empty if it is optional and has no
   *     default
   */
  public record Parameter(
      String about, @JsonProperty("is") ParameterType kind, @JsonProperty("default") String value) {
    public Parameter {
      kind = kind == null ? ParameterType.TEXT : kind;
    }

    /** Returns whether a value must be given. */
    public boolean required() {
      return value == null;
    }
  }

  public Recipe {
    parameters = parameters == null ? Map.of() : new LinkedHashMap<>(parameters);
  }

  /**
   * Reads a built-in recipe or a recipe file.
   *
   * @param name one of {@link #NAMES}, or a path that ends with {@code .yml} or {@code .yaml}
   * @throws AdminException if the recipe does not exist or is invalid
   */
  public static Recipe read(String name) {
    boolean file = isFile(name);
    if (!file && !NAMES.contains(name)) {
      throw INVALID_ARGUMENT.exception(
          "Unknown recipe '%s': expected one of %s.", name, String.join(", ", NAMES));
    }
    try {
      YamlFile yaml =
          file
              ? YamlFile.read(Path.of(name))
              : new YamlFile(name, BundledFiles.text(Recipe.class, name + ".yml"));
      return yaml.bind(Recipe.class).checked(name);
    } catch (YamlException e) {
      throw INVALID_ARGUMENT.exception(e);
    }
  }

  /** Returns whether {@link #read} takes a name for the path of a file. */
  public static boolean isFile(String name) {
    return name.endsWith(".yml") || name.endsWith(".yaml");
  }

  private Recipe checked(String file) {
    if (title == null || configuration == null || !parameters.containsKey(NAME)) {
      throw INVALID_ARGUMENT.exception(
          "%s: a recipe requires 'title', 'configuration' and a parameter '%s'.", file, NAME);
    }
    Matcher place = PLACEHOLDER.matcher(configuration);
    while (place.find()) {
      if (!parameters.containsKey(place.group(2)) && !place.group(2).equals(NODES)) {
        throw INVALID_ARGUMENT.exception("%s: undeclared parameter '%s'.", file, place.group(2));
      }
    }
    return this;
  }

  /**
   * Returns the values of all parameters, using the default for each one that is not given.
   *
   * @throws AdminException if a parameter is unknown, missing or invalid
   */
  public Map<String, String> values(Map<String, String> given) {
    for (String name : given.keySet()) {
      if (!parameters.containsKey(name)) {
        throw INVALID_ARGUMENT.exception(
            "Unknown parameter '%s': expected one of %s", name, parameters.keySet());
      }
    }
    List<String> missing = new ArrayList<>();
    List<String> invalid = new ArrayList<>();
    Map<String, String> problems = new LinkedHashMap<>();
    Map<String, String> values = new LinkedHashMap<>();
    for (Map.Entry<String, Parameter> entry : parameters.entrySet()) {
      Parameter parameter = entry.getValue();
      String value = given.getOrDefault(entry.getKey(), parameter.value());
      if (value == null || value.isEmpty() && parameter.required()) {
        missing.add(entry.getKey() + "=… (" + parameter.about() + ")");
        problems.put(entry.getKey(), "A value is required.");
      } else if (!value.isEmpty() && !parameter.kind().accepts(value)) {
        String shown = parameter.kind() == ParameterType.PASSWORD ? "…" : value;
        String problem =
            "Invalid %s '%s': expected %s"
                .formatted(entry.getKey(), shown, parameter.kind().description());
        invalid.add(problem);
        problems.put(entry.getKey(), problem);
      } else {
        values.put(entry.getKey(), value);
      }
    }
    if (!missing.isEmpty()) {
      invalid.add("Missing parameters: " + String.join(", ", missing));
    }
    if (!invalid.isEmpty()) {
      throw INVALID_ARGUMENT.exception(String.join("; ", invalid)).causedBy(problems);
    }
    return values;
  }

  /**
   * Returns the configuration with the placeholders substituted.
   *
   * @param values the values of all parameters, as returned by {@link #values}
   * @param nodes the names of the cluster's nodes
   */
  public String configuration(Map<String, String> values, List<String> nodes) {
    Map<String, String> all = new LinkedHashMap<>(values);
    all.put(NODES, String.join(" ", nodes));
    String text =
        OPTION
            .matcher(configuration)
            .replaceAll(option -> all.get(option.group(1)).isEmpty() ? "" : "$0");
    return PLACEHOLDER.matcher(text).replaceAll(place -> substitution(place, all));
  }

  private static String substitution(MatchResult placeholder, Map<String, String> values) {
    String value = values.get(placeholder.group(2));
    boolean quoted = !placeholder.group(1).isEmpty() && !PLAIN.matcher(value).matches();
    return "$1" + Matcher.quoteReplacement(quoted ? '"' + value + '"' : value);
  }

  /** Returns the values for display, with passwords masked. */
  public Map<String, String> shown(Map<String, String> values) {
    Map<String, String> shown = new LinkedHashMap<>(values);
    parameters.forEach(
        (name, parameter) -> {
          if (parameter.kind() == ParameterType.PASSWORD && !values.get(name).isEmpty()) {
            shown.put(name, "******");
          }
        });
    return shown;
  }
}
