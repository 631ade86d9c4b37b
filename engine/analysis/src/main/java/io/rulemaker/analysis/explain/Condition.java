package io.rulemaker.analysis.explain;

/**
 * A condition that affects a resource independently of scores, such as maintenance mode.
 *
 * @param ofCluster true if the text is a full sentence about the cluster or a parent resource;
 *     false if it is a phrase that follows "the resource is"
 * @param isObstacle whether the condition prevents the resource from running
 */
record Condition(boolean ofCluster, String text, boolean isObstacle) {
  /** Formats the condition as a sentence about a resource. */
  String sentence(String resource) {
    return ofCluster ? text : resource + " is " + text;
  }
}
