package io.rulemaker.tools.simulate;

import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.place.ScoreListener;
import java.util.Map;
import java.util.TreeMap;

/** Adds scores and utilization to an XML list. */
record ScoreXml(XmlNode list, boolean scores, boolean utilization) implements ScoreListener {

  @Override
  public void allocation(String phase, Resource resource, Node node, int score) {
    if (scores) {
      list.add("node_weight")
          .set("function", SimulationText.phaseNames(phase))
          .set("node", node.name)
          .set("score", Score.text(score))
          .set("id", resource.id);
    }
  }

  @Override
  public void promotion(Resource instance, Node node, int score) {
    if (scores) {
      list.add("promotion_score")
          .set("id", instance.id)
          .set("score", Score.text(node == null ? 0 : score))
          .set("node", node == null ? null : node.name);
    }
  }

  @Override
  public void capacity(String when, Node node, Map<String, Integer> values) {
    if (utilization) {
      XmlNode xml = list.add("capacity").set("node", node.name).set("comment", when);
      new TreeMap<>(values).forEach(xml::set);
    }
  }

  @Override
  public void utilization(Resource resource, Node node) {
    if (utilization) {
      XmlNode xml =
          list.add("utilization")
              .set("resource", resource.id)
              .set("node", node.name)
              .set("function", "pcmk__finalize_assignment");
      new TreeMap<>(resource.config.utilization()).forEach(xml::set);
    }
  }
}
