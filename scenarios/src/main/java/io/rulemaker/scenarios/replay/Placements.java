package io.rulemaker.scenarios.replay;

import io.rulemaker.cib.Element;
import io.rulemaker.scenarios.virtual.ActualState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Lists where resources are actually running and notes where the cluster status disagrees. */
record Placements(Element cib, ActualState world, View view) {
  /**
   * Returns the location of each top-level resource, or of its primitives if their locations
   * differ.
   */
  List<ResourceLocation> all() {
    List<ResourceLocation> placements = new ArrayList<>();
    for (Map.Entry<String, List<String>> entry : View.resources(cib).entrySet()) {
      List<ResourceLocation> parts = new ArrayList<>();
      for (String primitive : entry.getValue()) {
        parts.add(of(primitive));
      }
      if (together(parts)) {
        ResourceLocation first = parts.get(0);
        placements.add(
            new ResourceLocation(entry.getKey(), first.nodes(), first.promoted(), first.remark()));
      } else {
        placements.addAll(parts);
      }
    }
    return placements;
  }

  private static boolean together(List<ResourceLocation> parts) {
    for (ResourceLocation part : parts) {
      if (!part.nodes().equals(parts.get(0).nodes())
          || !part.promoted().equals(parts.get(0).promoted())
          || !part.remark().equals(parts.get(0).remark())) {
        return false;
      }
    }
    return !parts.isEmpty();
  }

  private ResourceLocation of(String primitive) {
    Set<String> promoted = new TreeSet<>(world.promotedNodesOf(primitive));
    Set<String> running = new TreeSet<>(world.nodesOf(primitive));
    String remark = remark(primitive, running);
    running.removeAll(promoted);
    return new ResourceLocation(primitive, List.copyOf(running), List.copyOf(promoted), remark);
  }

  private String remark(String primitive, Set<String> running) {
    Set<String> reportedNodes = view.nodesOf(primitive);
    if (!reportedNodes.equals(running)) {
      return reportedNodes.isEmpty()
          ? "the cluster reports it as stopped"
          : "the cluster reports it on " + String.join(", ", reportedNodes);
    }
    if (view.hasStatusFlag(primitive, "blocked")) {
      return "blocked";
    }
    return view.hasStatusFlag(primitive, "unmanaged") ? "unmanaged" : "";
  }
}
