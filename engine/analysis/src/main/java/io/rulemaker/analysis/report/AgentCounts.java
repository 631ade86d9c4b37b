package io.rulemaker.analysis.report;

import io.rulemaker.cib.value.NaturalOrder;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes the brief form of a resource list: the number of primitives by agent and node. */
record AgentCounts(View view) {

  void write(List<? extends Resource> resources, OutlineWriter out) {
    Map<String, List<Resource>> byAgent = new TreeMap<>();
    for (Resource resource : resources) {
      if (resource instanceof Primitive) {
        byAgent
            .computeIfAbsent(resource.config.agent().toString(), agent -> new ArrayList<>())
            .add(resource);
      }
    }
    byAgent.forEach((agent, primitives) -> write(agent, primitives, out));
  }

  private void write(String agent, List<Resource> primitives, OutlineWriter out) {
    Map<String, Integer> byNode = new TreeMap<>(NaturalOrder.INSTANCE);
    for (Resource primitive : primitives) {
      primitive.seen.activeOn.stream()
          .filter(node -> node.online() || node.unclean() || !primitive.isManaged())
          .forEach(node -> byNode.merge(node.name, 1, Integer::sum));
    }
    String total = view.shows(Show.INACTIVE) ? "/" + primitives.size() : "";
    String text = total + "\t(" + agent + "):\tActive";
    byNode.forEach(
        (node, count) ->
            out.item(count + text + " " + (view.shows(Show.WITHOUT_NODE) ? "" : node)));
    if (byNode.isEmpty() && view.shows(Show.INACTIVE)) {
      out.item("0" + text);
    }
  }
}
