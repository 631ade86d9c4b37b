package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;

/** Describes the criterion that decided a node choice, as a sentence. */
record ChoiceExplainer(PlacementReasons recording) {

  /** Returns why a resource was assigned to its node, or why it was not assigned to any. */
  String sentence(Resource resource, Reason.Choice choice) {
    if (choice == null) {
      return resource.isCollective()
          ? "its members or instances are placed individually"
          : "it was not assigned to a node";
    }
    if (choice.node() == null) {
      return switch (choice.by()) {
        case NOT_WANTED -> "it is not configured to run";
        case UNMANAGED -> "it is unmanaged and inactive";
        default -> "no node is available with a score of at least 0";
      };
    }
    return "chose " + choice.node().name + ": " + because(resource, choice);
  }

  private String because(Resource resource, Reason.Choice choice) {
    Node node = choice.node();
    Node runnerUp = choice.runnerUp();
    return switch (choice.by()) {
      case ONLY_NODE -> "it is the only eligible node";
      case SCORE ->
          runnerUp.available()
              ? "its score %s is higher than %s on %s"
                  .formatted(score(resource, node), score(resource, runnerUp), runnerUp.name)
              : runnerUp.name + " is " + ConditionExplainer.nodeObstacle(runnerUp);
      case SPARE_CAPACITY -> "it has more free capacity than " + runnerUp.name;
      case FEWER_RESOURCES ->
          "tied with " + runnerUp.name + " on score, and has fewer resources assigned";
      case CURRENT_NODE ->
          "the resource already runs there, and " + runnerUp.name + " does not score higher";
      case NAME ->
          "tied with %s at score %s; tie broken by node name"
              .formatted(runnerUp.name, score(resource, node));
      case PREFERRED -> "it is the preferred node, and no other node scores higher";
      case UNMANAGED -> "the resource is unmanaged and stays on its current node";
      case NONE_USABLE, NOT_WANTED -> "no alternative is available";
    };
  }

  private String score(Resource resource, Node node) {
    return Score.text(recording.score(resource, node));
  }
}
