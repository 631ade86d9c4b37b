package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Populates a cluster from {@code /cib/configuration} (phases P2 to P8 of chapter 01). */
public final class ConfigurationReader {
  private ConfigurationReader() {}

  /** Reads options, nodes, resources, tags and topology into the cluster. */
  public static void read(Cluster cluster) {
    new OptionsReader(cluster).read();
    NodeReader.read(cluster);
    Element section = cluster.document.configuration("resources");
    List<Element> definitions = section == null ? List.of() : section.children();
    List<Element> guests = section == null ? List.of() : ImplicitNodes.create(cluster, section);
    readResources(cluster, ExecutorNodes.read(cluster, definitions, guests));
    AllowedNodes.nodesChanged(cluster);
    LauncherLinker.link(cluster);
    cluster.resources.sort(
        Comparator.comparing((Resource r) -> r.config.priority(), Comparator.reverseOrder()));
    readTags(cluster);
    TopologyCheck.check(cluster);
  }

  private static void readResources(Cluster cluster, List<Element> definitions) {
    for (Element definition : definitions) {
      switch (definition.name()) {
        case "template" -> TemplateExpansion.register(cluster, definition);
        case "primitive", "group", "clone", "bundle" -> {
          Resource resource = ResourceReader.read(cluster, definition, null, "");
          if (resource != null) {
            cluster.resources.add(resource);
          }
        }
        default ->
            cluster.error(
                Code.UNKNOWN_SETTING,
                definition,
                "<" + definition.name() + "> is ignored because it is not a resource type",
                "use primitive, group, clone, bundle or template");
      }
    }
  }

  /** Reads the {@code tags} section (CF-60). */
  private static void readTags(Cluster cluster) {
    Element section = cluster.document.section("tags");
    if (section == null) {
      return;
    }
    for (Element tag : section.children("tag")) {
      if (tag.id() == null) {
        cluster.error(
            Code.MISSING_SETTING, tag, "the tag is ignored because it has no id", "add an id");
        continue;
      }
      List<String> ids = cluster.tags.computeIfAbsent(tag.id(), id -> new ArrayList<>());
      for (Element reference : tag.children("obj_ref")) {
        if (reference.id() == null) {
          cluster.error(
              Code.MISSING_SETTING,
              tag,
              "the obj_ref is ignored because it has no id",
              "specify a resource id");
        } else if (!ids.contains(reference.id())) {
          ids.add(reference.id());
        }
      }
    }
  }
}
