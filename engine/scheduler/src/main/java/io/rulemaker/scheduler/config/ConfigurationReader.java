package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Resource;
import java.util.Comparator;
import java.util.List;

/** Populates a cluster from {@code /cib/configuration} (phases P2 to P8 of chapter 01). */
public final class ConfigurationReader {
  private ConfigurationReader() {}

  /** Reads options, nodes, resources, tags and topology into the cluster. */
  public static void read(Cluster cluster) {
    OptionsReader.read(cluster);
    NodeReader.read(cluster);
    Element section = cluster.document.configuration("resources");
    List<Element> definitions = section == null ? List.of() : section.children();
    List<Element> guests = section == null ? List.of() : ImplicitNodes.create(cluster, section);
    readResources(cluster, ExecutorNodes.read(cluster, definitions, guests));
    AllowedNodes.nodesChanged(cluster);
    LauncherLinker.link(cluster);
    cluster.resources.sort(
        Comparator.comparing((Resource r) -> r.config.priority(), Comparator.reverseOrder()));
    TagReader.read(cluster);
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
}
