package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.config.ConfiguredParameter;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.List;

/** Checks a resource for options that are misspelled or set in a place where nothing reads them. */
record OptionCheck(Cluster cluster, Resource resource) {
  void check() {
    Element definition = resource.config.definition();
    names(cluster, definition, "meta_attributes").forEach(this::checkMeta);
    names(cluster, definition, "instance_attributes").forEach(this::checkParameter);
    if (resource instanceof Primitive primitive) {
      primitive.operations.forEach(operation -> checkOperation(operation.xml()));
    }
  }

  private void checkMeta(String name) {
    String subject = "meta-attribute '" + name + "'";
    if (OptionNames.FENCE_DEVICE.contains(name)) {
      warn(subject + " has no effect", "set it as a parameter");
    } else if (name.equals("on-fail")) {
      warn(subject + " has no effect", "set it on an operation");
    } else if (OptionNames.CLUSTER.contains(name)) {
      warn(subject + " has no effect", "set it as a cluster property");
    } else if (OptionNames.CLONE.contains(name) && !(resource instanceof Clone)) {
      checkCloneOption(name);
    } else {
      SpellingSuggester.suggest(name, OptionNames.META)
          .ifPresent(remedy -> warn(subject + " is unknown and has no effect", remedy));
    }
  }

  private void checkCloneOption(String name) {
    Resource top = resource.rootIncludingBundle();
    boolean isRead =
        top instanceof Bundle || (top instanceof Clone && top.config.meta(name) != null);
    if (!isRead) {
      warn(
          "meta-attribute '" + name + "' has no effect, because only a clone reads it",
          top instanceof Clone ? "set it on " + top.id : "clone the resource, or remove it");
    }
  }

  private void checkParameter(String name) {
    String subject = "parameter '" + name + "'";
    if (OptionNames.isOnlyMeta(name)) {
      warn(subject + " has no effect, because it is a meta attribute", "set it under 'meta'");
    } else if (name.startsWith("pcmk")
        && resource.config.fenceDevice()
        && !OptionNames.FENCE_DEVICE.contains(name)) {
      warn(
          subject + " is unknown and has no effect",
          SpellingSuggester.suggest(name, OptionNames.FENCE_DEVICE).orElse("remove it"));
    }
  }

  private void checkOperation(Element operation) {
    for (String block : List.of("meta_attributes", "instance_attributes")) {
      for (String name : names(cluster, operation, block)) {
        String message = "operation option '" + name + "' has no effect";
        if (OptionNames.isOnlyMeta(name)) {
          cluster.warn(operation, message, "set it as a meta attribute of the resource");
        } else {
          SpellingSuggester.suggest(name, OptionNames.OPERATION)
              .ifPresent(remedy -> cluster.warn(operation, message, remedy));
        }
      }
    }
  }

  static List<String> names(Cluster cluster, Element owner, String blockName) {
    return owner.children(blockName).stream()
        .flatMap(block -> ConfiguredParameter.pairs(cluster, block).stream())
        .map(pair -> pair.get("name", ""))
        .toList();
  }

  private void warn(String message, String remedy) {
    cluster.warn(resource.config.definition(), message, remedy);
  }
}
