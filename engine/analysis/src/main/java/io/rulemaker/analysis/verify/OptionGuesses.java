package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds options that the cluster ignores, but that abbreviate a known option or resemble one that
 * belongs in another place. Custom options are allowed, so only distinctive names are reported.
 */
record OptionGuesses(Cluster cluster) {
  /** Shorter names, such as {@code role} or {@code version}, are likely to be custom options. */
  private static final int MIN_GUESSED_LENGTH = 9;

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

  void check() {
    checkSection("crm_config", "cluster_property_set", "option", Place.CLUSTER);
    checkSection("rsc_defaults", "meta_attributes", "default", Place.META);
    checkSection("op_defaults", "meta_attributes", "default", Place.OPERATION);
    cluster.resources.stream()
        .flatMap(resource -> resource.subtree().stream())
        .filter(resource -> !resource.config.internal())
        .forEach(this::checkResource);
  }

  private void checkSection(String name, String block, String kind, Place place) {
    Element section = cluster.document.configuration(name);
    if (section != null) {
      check(section, block, kind, place);
    }
  }

  private void checkResource(Resource resource) {
    Element definition = resource.config.definition();
    check(definition, "meta_attributes", "meta-attribute", Place.META);
    if (!(resource instanceof Primitive)) {
      // The members inherit all other parameters.
      OptionCheck.names(cluster, definition, "instance_attributes").stream()
          .filter(OptionNames::isMeta)
          .forEach(name -> warn(definition, "parameter", name, "set it under 'meta'"));
    } else if (definition.get("class", "").matches("systemd|service|lsb")) {
      // Other agents have parameters of their own, which their metadata declares.
      check(definition, "instance_attributes", "parameter", Place.PARAMETER);
    }
  }

  private void check(Element owner, String block, String kind, Place place) {
    for (String name : OptionCheck.names(cluster, owner, block)) {
      if (!place.names.contains(name)) {
        remedy(name, place).ifPresent(remedy -> warn(owner, kind, name, remedy));
      }
    }
  }

  private static Optional<String> remedy(String name, Place actual) {
    for (Place home : Place.values()) {
      if (home.names.contains(name)) {
        return Optional.of(home.remedy).filter(it -> name.matches(".*[-_].*|timeout|interval"));
      }
    }
    return Stream.concat(Stream.of(actual), Stream.of(Place.values()))
        .filter(home -> name.length() >= MIN_GUESSED_LENGTH)
        .flatMap(
            home ->
                guess(name, home.names)
                    .map(text -> home == actual ? text : text + " " + home.remedy)
                    .stream())
        .findFirst();
  }

  private static Optional<String> guess(String name, List<String> known) {
    String longer =
        known.stream()
            .filter(each -> each.startsWith(name + "-") || each.endsWith("-" + name))
            .collect(Collectors.joining(" or "));
    return longer.isEmpty()
        ? SpellingSuggester.suggest(name, known)
        : Optional.of("did you mean " + longer + "?");
  }

  /** Reports an option, unless another check has already done so. */
  private void warn(Element owner, String kind, String name, String remedy) {
    String subject = kind + " '" + name + "'";
    if (cluster.problems.stream()
        .noneMatch(
            each -> owner.toString().equals(each.where()) && each.message().startsWith(subject))) {
      cluster.warn(owner, subject + " has no effect", remedy);
    }
  }
}
