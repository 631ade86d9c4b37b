package io.rulemaker.scheduler.fence;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The fencing levels of a cluster (L-31). Immutable. */
public final class FencingTopology {
  public static final FencingTopology NONE = new FencingTopology();

  private final List<FencingLevel> levels = new ArrayList<>();
  private final Map<String, Map<String, String>> attributes = new HashMap<>();

  private FencingTopology() {}

  /**
   * Reads the fencing levels of an observed cluster.
   *
   * @param problems receives one message for each invalid level; such levels are ignored
   */
  public static FencingTopology of(Cluster cluster, Consumer<String> problems) {
    Element section = cluster.document.configuration("fencing-topology");
    if (section == null) {
      return NONE;
    }
    FencingTopology topology = new FencingTopology();
    for (Element element : section.children("fencing-level")) {
      try {
        topology.levels.add(FencingLevel.read(element));
      } catch (IllegalArgumentException e) {
        problems.accept(e.getMessage());
      }
    }
    topology.levels.sort(Comparator.comparingInt(FencingLevel::index));
    for (Node node : cluster.nodes) {
      topology.attributes.put(node.name, Map.copyOf(node.attributes));
    }
    return topology;
  }

  /**
   * Returns the levels for a node in ascending order; empty if any device may be tried. Levels that
   * name the node take precedence over patterns, and patterns over attributes.
   */
  public List<FencingLevel> levels(String target) {
    Map<String, String> own = attributes.getOrDefault(target, Map.of());
    for (FencingLevel.Kind kind : FencingLevel.Kind.values()) {
      List<FencingLevel> found =
          levels.stream()
              .filter(level -> level.kind() == kind && level.isFor(target, own))
              .toList();
      if (!found.isEmpty()) {
        return found;
      }
    }
    return List.of();
  }
}
