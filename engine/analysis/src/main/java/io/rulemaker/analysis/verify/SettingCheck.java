package io.rulemaker.analysis.verify;

import io.rulemaker.analysis.verify.KnownSettings.Ignored;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.option.OptionDefinition;
import io.rulemaker.cib.option.OptionGroup;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.config.ConfiguredParameter;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares a configuration with the {@link KnownSettings}, and reports everything in it that the
 * cluster would ignore. Unlike the check against the CIB schema, it needs no installed files.
 */
record SettingCheck(Cluster cluster) {
  private static final Set<String> COMMON_ATTRIBUTES = Set.of("id", "id-ref", "description");
  private static final List<String> BLOCKS =
      List.of("cluster_property_set", "meta_attributes", "instance_attributes", "utilization");

  /** Maps the former names of meta attributes, which are still read, to their current names. */
  private static final Map<String, String> FORMER_NAMES =
      OptionGroup.metaAttributes().stream()
          .filter(option -> !option.alias().isEmpty())
          .collect(Collectors.toMap(OptionDefinition::alias, OptionDefinition::name));

  /** Checks an element and its descendants. */
  void check(Element element) {
    if (!KnownSettings.describes(element.name())) {
      return;
    }
    List<String> selectors = selectors(element);
    element.forEachAttribute((name, value) -> checkAttribute(element, selectors, name, value));
    BLOCKS.forEach(tag -> checkOptions(element, tag));
    List<String> known = KnownSettings.children(element.name());
    for (Element child : element.children()) {
      String subject = "<" + child.name() + ">";
      if (child.isComment() || reportIfIgnored(element, selectors, subject, child.name(), "")) {
        continue;
      }
      if (known.contains(child.name()) || known.contains("*")) {
        check(child);
      } else {
        reportUnknown(element, subject, SpellingSuggester.suggest(child.name(), known));
      }
    }
  }

  /** Returns the forms in which the table can refer to an element. */
  private static List<String> selectors(Element element) {
    String tag = element.name();
    List<String> selectors = new ArrayList<>(List.of(tag, element.parent().name() + "/" + tag));
    element.forEachAttribute((name, value) -> selectors.add(tag + "[" + name + "]"));
    element.children().stream()
        .map(Element::name)
        .distinct()
        .forEach(child -> selectors.add(tag + "[" + child + "]"));
    return selectors;
  }

  private void checkAttribute(Element element, List<String> selectors, String name, String value) {
    String subject = "attribute '" + name + "'";
    if (COMMON_ATTRIBUTES.contains(name)
        || reportIfIgnored(element, selectors, subject, name, value)) {
      return;
    }
    Map<String, String> types = KnownSettings.attributes(element.name());
    if (types.containsKey(name)) {
      checkValue(element, name, value, types.get(name), "");
    } else {
      reportUnknown(element, subject, SpellingSuggester.suggest(name, List.copyOf(types.keySet())));
    }
  }

  private void checkOptions(Element owner, String blockTag) {
    String place = place(owner.name(), blockTag);
    Map<String, String> unconditional = new HashMap<>();
    for (Element block : owner.children(blockTag)) {
      Element resolved = cluster.document.resolve(block);
      boolean hasRule = resolved != null && resolved.child("rule") != null;
      Map<String, String> values = hasRule ? new HashMap<>() : unconditional;
      for (Element pair : ConfiguredParameter.pairs(cluster, block)) {
        String name = pair.get("name", "");
        String value = pair.get("value");
        String subject = "option '" + name + "'";
        if (value == null) {
          cluster.warn(
              Code.MISSING_SETTING,
              owner,
              subject + " has no value and no effect",
              "set a value, or remove it");
        } else if (!value.equalsIgnoreCase("#default")
            && !reportIfIgnored(owner, List.of(place), subject, name, value)) {

          checkValue(
              owner, name, value, KnownSettings.typeOf(place, name), "; the default applies");
          String current = place.equals("meta") ? FORMER_NAMES.getOrDefault(name, name) : name;
          if (!value.equals(values.computeIfAbsent(current, first -> value))) {
            cluster.warn(
                Code.CONFLICTING_SETTINGS,
                owner,
                "option '" + current + "' has several values, but only one applies",
                "remove the others");
          }
        }
      }
    }
  }

  /** Returns the table's name for the options in a block; empty if all of them are custom. */
  private static String place(String owner, String blockTag) {
    boolean meta = blockTag.equals("meta_attributes");
    return switch (owner) {
      case "crm_config" -> "property";
      case "op", "op_defaults" -> meta ? "operation" : "op-parameter";
      case "alert", "recipient" -> meta ? "alert-meta" : "";
      default -> meta ? "meta" : "parameter";
    };
  }

  /** Returns whether the table lists a setting as ignored, and reports it unless it is harmless. */
  private boolean reportIfIgnored(
      Element owner, List<String> selectors, String subject, String name, String value) {
    for (String where : selectors) {
      Ignored ignored = KnownSettings.ignored(where, name);
      if (ignored != null) {
        if (!isHarmless(value, ignored.harmless())) {
          String message = subject + " has no effect";
          cluster.report(
              ignored.severity(), Code.IGNORED_SETTING, owner, message, ignored.remedy(), name);
        }
        return true;
      }
    }
    return false;
  }

  private static boolean isHarmless(String value, String harmless) {
    Optional<Boolean> flag = Booleans.parse(harmless);
    return flag.isPresent()
        ? flag.equals(Booleans.parse(value))
        : !harmless.isEmpty() && harmless.equalsIgnoreCase(value);
  }

  private void checkValue(Element owner, String name, String value, String type, String effect) {
    String expected =
        switch (type) {
          case "" -> null;
          case "boolean" -> Booleans.parse(value).isPresent() ? null : "true or false";
          case "duration", "timeout" ->
              Durations.interval(value).isPresent() ? null : "a duration such as 60s";
          case "integer" -> Integers.parse(value).isPresent() ? null : "an integer";
          case "role" ->
              Role.parse(value).isPresent() ? null : "Started, Stopped, Promoted or Unpromoted";
          case "score" -> Score.parse(value).isPresent() ? null : "an integer or INFINITY";
          case "percentage" -> value.matches("\\s*\\d{1,3}\\s*%?") ? null : "a value such as 50%";
          default ->
              Stream.of(type.split(",")).anyMatch(value::equalsIgnoreCase)
                  ? null
                  : "one of " + type.replace(",", ", ");
        };
    if (expected != null) {
      boolean property = owner.is("crm_config");
      String message = (property ? "option " : "") + name + " '" + value + "' is invalid" + effect;
      Code code = property ? Code.INVALID_PROPERTY : Code.INVALID_VALUE;
      cluster.error(code, owner, message, "use " + expected, name, value, owner.id());
    }
  }

  private void reportUnknown(Element owner, String subject, Optional<String> correction) {
    cluster.error(
        Code.UNKNOWN_SETTING, owner, subject + " is not supported", correction.orElse("remove it"));
  }
}
