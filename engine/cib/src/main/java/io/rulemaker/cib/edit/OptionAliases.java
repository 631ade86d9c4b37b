package io.rulemaker.cib.edit;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.option.OptionDefinition;
import io.rulemaker.cib.option.OptionGroup;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Durations;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The cluster options that have two names (CF-25). Code, messages and documentation use the name
 * that pcs and crmsh know; the name that Pacemaker 3 introduced is its alias.
 */
public final class OptionAliases {
  private static final Map<String, String> NAME_BY_ALIAS =
      OptionGroup.clusterProperties().stream()
          .filter(option -> !option.alias().isEmpty())
          .collect(
              Collectors.toMap(
                  OptionDefinition::alias,
                  OptionDefinition::name,
                  (one, other) -> one,
                  TreeMap::new));

  private OptionAliases() {}

  /** Returns the name of an option, given its name or its alias. */
  public static String nameOf(String nameOrAlias) {
    return NAME_BY_ALIAS.getOrDefault(nameOrAlias, nameOrAlias);
  }

  /** Stores the value of each alias under the option's name too, and returns the same map. */
  public static Map<String, String> resolve(Map<String, String> options) {
    NAME_BY_ALIAS.forEach(
        (alias, name) -> {
          if (options.containsKey(alias)) {
            options.put(name, options.get(alias));
          }
        });
    return options;
  }

  /**
   * Makes a write take effect, by removing the values that the written options have under their
   * other name. If both names were written, both stay, and validation compares them.
   *
   * @param written the names that one change has set or removed
   */
  public static void removeSuperseded(Element configuration, Set<String> written) {
    Set<String> superseded = new HashSet<>();
    NAME_BY_ALIAS.forEach(
        (alias, name) -> {
          if (written.contains(alias) != written.contains(name)) {
            superseded.add(written.contains(alias) ? name : alias);
          }
        });
    pairs(configuration).stream()
        .filter(pair -> superseded.contains(pair.get("name")))
        .forEach(Element::detach);
  }

  /** Like {@link #removeSuperseded}, for an edited copy whose new values count as written. */
  public static void removeSupersededSince(Element original, Element edited) {
    Set<String> written = new HashSet<>();
    for (Element pair : pairs(edited)) {
      if (!values(original, pair.get("name")).contains(pair.get("value", ""))) {
        written.add(pair.get("name"));
      }
    }
    removeSuperseded(edited, written);
  }

  /** Returns a description of each option whose two names have different values. */
  public static List<String> conflicts(Element configuration) {
    return NAME_BY_ALIAS.entrySet().stream()
        .filter(names -> differ(configuration, names.getValue(), names.getKey()))
        .map(
            names ->
                "%s and %s are the same option, but have different values"
                    .formatted(names.getValue(), names.getKey()))
        .toList();
  }

  private static boolean differ(Element configuration, String name, String alias) {
    List<String> others = values(configuration, alias);
    return values(configuration, name).stream()
        .anyMatch(value -> others.stream().anyMatch(other -> !isEquivalent(value, other)));
  }

  private static boolean isEquivalent(String one, String other) {
    return one.equals(other)
        || (Booleans.parse(one).isPresent() && Booleans.parse(one).equals(Booleans.parse(other)))
        || (Durations.interval(one).isPresent()
            && Durations.interval(one).equals(Durations.interval(other)));
  }

  private static List<String> values(Element configuration, String name) {
    return pairs(configuration).stream()
        .filter(pair -> name.equals(pair.get("name")))
        .map(pair -> pair.get("value", ""))
        .toList();
  }

  /** Returns the cluster options of a {@code <configuration>} that have a name. */
  static List<Element> pairs(Element configuration) {
    return configuration.childrenOf("crm_config", "cluster_property_set").stream()
        .flatMap(set -> set.children("nvpair").stream())
        .filter(pair -> pair.has("name"))
        .toList();
  }
}
