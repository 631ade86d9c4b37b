package io.rulemaker.analysis.explain;

/**
 * A condition that affects a resource independently of scores, such as maintenance mode.
 *
 * @param ofCluster true if the text is a full sentence about the cluster or a parent resource;
 *     false if it is a phrase that follows "the resource is"
 * @param remedy how to let the resource run; empty if the condition does not prevent it from
 *     running
 */
record Condition(boolean ofCluster, String text, String remedy) {
  boolean isObstacle() {
    return !remedy.isEmpty();
  }

  /** Formats the condition and its remedy as a sentence about a resource. */
  String sentence(String resource) {
    return (ofCluster ? text : resource + " is " + text) + ": " + remedy;
  }
}
