package io.rulemaker.scenarios.replay;

import io.rulemaker.analysis.report.Uncertainty;
import io.rulemaker.cib.Element;
import io.rulemaker.simulator.ActualState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Lists where resources are actually running and flags any mismatch with the cluster status. */
record Placements(Element cib, ActualState actualState, View view) {
  /**
   * Returns the location of each top-level resource. If its primitives are in different locations,
   * lists each primitive separately.
   */
  List<ResourceLocation> all() {
    List<ResourceLocation> placements = new ArrayList<>();
    for (Map.Entry<String, List<String>> entry : View.resources(cib).entrySet()) {
      List<ResourceLocation> parts = entry.getValue().stream().map(this::of).toList();
      List<ResourceLocation> merged =
          parts.stream().map(part -> part.withResource(entry.getKey())).distinct().toList();
      placements.addAll(merged.size() == 1 ? merged : parts);
    }
    return placements;
  }

  private ResourceLocation of(String primitive) {
    Set<String> promoted = new TreeSet<>(actualState.promotedNodesOf(primitive));
    Set<String> running = new TreeSet<>(actualState.nodesOf(primitive));
    String remark = remark(primitive, running);
    running.removeAll(promoted);
    return new ResourceLocation(primitive, List.copyOf(running), List.copyOf(promoted), remark);
  }

  private String remark(String primitive, Set<String> running) {
    Set<String> reportedNodes = view.nodesOf(primitive);
    if (reportedNodes.isEmpty()
        && Uncertainty.recordedIn(view.cluster().cib).mayBeHeld(primitive)) {
      return "the cluster reports its state as unknown";
    }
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
