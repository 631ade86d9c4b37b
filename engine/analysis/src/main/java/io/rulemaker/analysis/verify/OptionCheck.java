package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.config.ConfiguredParameter;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Resource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds options that are misspelled or set in a place where nothing reads them. Custom options are
 * allowed, so only distinctive names are reported.
 *
 * @param guesses whether to also report names that only abbreviate or resemble a known option
 */
record OptionCheck(Cluster cluster, boolean guesses) {
  private static final String NO_EFFECT = "has no effect";
  private static final String UNKNOWN = "is unknown and has no effect";

  /** Shorter names, such as {@code role} or {@code version}, are likely to be custom options. */
  private static final int MIN_GUESSED_LENGTH = 9;

  private static final List<String> NODE_ATTRIBUTES = List.of("standby", "maintenance");
  private static final List<String> POWER_ACTIONS = List.of("off", "reboot");

  /** A place for options, with the names that the cluster reads there. */
  private enum Place {
    META(OptionNames.META, "set it under 'meta' or in rsc_defaults"),
    OPERATION(OptionNames.OPERATION, "set it on an operation or in op_defaults"),
    CLUSTER(OptionNames.CLUSTER, "set it as a cluster property"),
    FENCE_DEVICE(OptionNames.FENCE_DEVICE, "set it as a parameter of the fence device"),
    PARAMETER(List.of(), null);

    final List<String> names;

    final String remedy;

    Place(List<String> names, String remedy) {
      this.names = names;
      this.remedy = remedy;
    }
  }

  /** A configured option, with the word that messages use for its kind. */
  private record Option(Element owner, String kind, String name, String value) {}

  /** Checks the cluster properties, the node attributes, the defaults and the alerts. */
  void checkSections() {
    if (guesses) {
      cluster.document.configured("nodes", "node").stream()
          .flatMap(node -> options(node, "instance_attributes", "node attribute").stream())
          .forEach(this::checkNodeAttribute);
    }
    options(cluster.document.section("crm_config"), "cluster_property_set", "option")
        .forEach(this::checkProperty);
    options(cluster.document.configuration("rsc_defaults"), "meta_attributes", "default")
        .forEach(option -> checkDefault(option, Place.META, Place.OPERATION, "op_defaults"));
    options(cluster.document.configuration("op_defaults"), "meta_attributes", "default")
        .forEach(option -> checkDefault(option, Place.OPERATION, Place.META, "rsc_defaults"));
    Stream.ofNullable(cluster.document.configuration("alerts"))
        .flatMap(alerts -> alerts.findAll(any -> true).stream())
        .flatMap(owner -> options(owner, "meta_attributes", "alert option").stream())
        .forEach(
            option ->
                SpellingSuggester.suggest(option.name, OptionNames.ALERT)
                    .ifPresent(remedy -> warn(option, UNKNOWN, remedy)));
  }

  /** Checks a resource and its operations, but not its children. */
  void check(Resource resource) {
    Element definition = resource.config.definition();
    options(definition, "meta_attributes", "meta-attribute")
        .forEach(option -> checkMeta(option, resource));
    options(definition, "instance_attributes", "parameter")
        .forEach(option -> checkParameter(option, resource));
    if (resource instanceof Primitive primitive) {
      primitive.operations.forEach(operation -> checkOperation(operation.xml()));
    }
  }

  private void checkProperty(Option option) {
    if (OptionNames.isOnlyMeta(option.name)) {
      warn(option, UNKNOWN, "move it to rsc_defaults");
    } else if (!KnownSettings.isOption("property", option.name)) {
      checkSpelling(option, Place.CLUSTER);
    }
  }

  private void checkNodeAttribute(Option option) {
    SpellingSuggester.suggest(option.name, NODE_ATTRIBUTES)
        .or(() -> withoutSuffix(option.name))
        .filter(remedy -> !isUsedInRule(option.name))
        .ifPresent(remedy -> warn(option, NO_EFFECT + " on the node's state", remedy));
  }

  private boolean isUsedInRule(String attribute) {
    return cluster.cib.descendants("expression").stream()
        .anyMatch(expression -> attribute.equals(expression.get("attribute")));
  }

  /** Suggests {@code maintenance} for {@code maintenance-mode}, and likewise for standby. */
  private static Optional<String> withoutSuffix(String name) {
    return NODE_ATTRIBUTES.stream()
        .filter(known -> name.matches(known + "[-_]mode"))
        .map(known -> "did you mean " + known + "?")
        .findFirst();
  }

  private void checkDefault(Option option, Place place, Place other, String otherSection) {
    if (!place.names.contains(option.name) && other.names.contains(option.name)) {
      warn(option, NO_EFFECT + " here", "move it to " + otherSection);
    } else if (OptionNames.CLUSTER.contains(option.name)) {
      warn(option, NO_EFFECT + " here", Place.CLUSTER.remedy);
    } else {
      checkSpelling(option, place);
    }
  }

  private void checkMeta(Option option, Resource resource) {
    if (OptionNames.FENCE_DEVICE.contains(option.name)) {
      warn(option, NO_EFFECT, "set it as a parameter");
    } else if (option.name.equals("on-fail")) {
      warn(option, NO_EFFECT, "set it on an operation");
    } else if (OptionNames.CLUSTER.contains(option.name)) {
      warn(option, NO_EFFECT, Place.CLUSTER.remedy);
    } else if (OptionNames.CLONE.contains(option.name) && !(resource instanceof Clone)) {
      checkCloneOption(option, resource.rootIncludingBundle());
    } else if (option.name.matches("(promoted|master)(-node)?-max")
        && !resource.config.promotable()) {
      warn(
          option,
          "is not used, because the clone is not promotable",
          "set promotable=true, or remove it");
    } else {
      checkSpelling(option, Place.META);
    }
  }

  private void checkCloneOption(Option option, Resource top) {
    boolean isRead =
        top instanceof Bundle || (top instanceof Clone && top.config.meta(option.name) != null);
    if (!isRead) {
      warn(
          option,
          NO_EFFECT + ", because only a clone reads it",
          top instanceof Clone ? "set it on " + top.id : "clone the resource, or remove it");
    }
  }

  private void checkParameter(Option option, Resource resource) {
    String name = option.name;
    if (OptionNames.isOnlyMeta(name)) {
      warn(option, NO_EFFECT + ", because it is a meta attribute", "set it under 'meta'");
    } else if (name.startsWith("pcmk")
        && resource.config.fenceDevice()
        && !OptionNames.FENCE_DEVICE.contains(name)) {
      warn(
          option,
          UNKNOWN,
          SpellingSuggester.suggest(name, OptionNames.FENCE_DEVICE).orElse("remove it"));
    } else if (name.matches("pcmk_(reboot|off)_action") && !option.value.equals("on")) {
      SpellingSuggester.suggest(option.value, POWER_ACTIONS)
          .ifPresent(
              remedy -> warn(option, "has the unknown value '" + option.value + "'", remedy));
    } else if (guesses && !(resource instanceof Primitive) && OptionNames.isMeta(name)) {
      // The members inherit all other parameters.
      warn(option, NO_EFFECT, "set it under 'meta'");
    } else if (option.owner.get("class", "").matches("systemd|service|lsb")) {
      // Other agents have parameters of their own, which their metadata declares.
      checkSpelling(option, Place.PARAMETER);
    }
  }

  private void checkOperation(Element operation) {
    for (String block : List.of("meta_attributes", "instance_attributes")) {
      for (Option option : options(operation, block, "operation option")) {
        Optional<String> remedy =
            OptionNames.isOnlyMeta(option.name)
                ? Optional.of("set it as a meta attribute of the resource")
                : SpellingSuggester.suggest(option.name, OptionNames.OPERATION);
        remedy.ifPresent(text -> warn(option, NO_EFFECT, text));
      }
    }
  }

  private void checkSpelling(Option option, Place place) {
    Optional<String> correction = SpellingSuggester.suggest(option.name, place.names);
    if (correction.isPresent()) {
      warn(option, UNKNOWN, correction.get());
    } else if (guesses && !place.names.contains(option.name)) {
      guessRemedy(option.name, place).ifPresent(remedy -> warn(option, NO_EFFECT, remedy));
    }
  }

  private static Optional<String> guessRemedy(String name, Place actual) {
    for (Place home : Place.values()) {
      if (home.names.contains(name)) {
        return name.matches(".*[-_].*|timeout|interval")
            ? Optional.of(home.remedy)
            : Optional.of(name + "-mode")
                .filter(actual.names::contains)
                .map(known -> "did you mean " + known + "?");
      }
    }
    return Stream.concat(Stream.of(actual), Stream.of(Place.values()))
        .filter(home -> name.length() >= MIN_GUESSED_LENGTH)
        .flatMap(
            home ->
                similarNames(name, home.names)
                    .map(text -> home == actual ? text : text + " " + home.remedy)
                    .stream())
        .findFirst();
  }

  private static Optional<String> similarNames(String name, List<String> known) {
    String longer =
        known.stream()
            .filter(each -> each.startsWith(name + "-") || each.endsWith("-" + name))
            .collect(Collectors.joining(" or "));
    return longer.isEmpty()
        ? SpellingSuggester.suggest(name, known)
        : Optional.of("did you mean " + longer + "?");
  }

  private List<Option> options(Element owner, String blockName, String kind) {
    return Stream.ofNullable(owner)
        .flatMap(element -> element.children(blockName).stream())
        .flatMap(block -> ConfiguredParameter.pairs(cluster, block).stream())
        .map(pair -> new Option(owner, kind, pair.get("name", ""), pair.get("value", "")))
        .toList();
  }

  private void warn(Option option, String effect, String remedy) {
    cluster.warn(
        Code.IGNORED_SETTING,
        option.owner,
        option.kind + " '" + option.name + "' " + effect,
        remedy);
  }
}
