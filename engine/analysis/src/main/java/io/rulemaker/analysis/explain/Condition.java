package io.rulemaker.analysis.explain;

import io.rulemaker.controller.report.Factor;
import java.util.List;

/**
 * A condition that affects a resource independently of scores, such as maintenance mode.
 *
 * @param ofCluster true if the text is a full sentence about the cluster or a parent resource;
 *     false if it is a phrase that follows "the resource is"
 * @param setting the option or meta-attribute that causes it; empty if there is none
 * @param isObstacle whether the condition prevents the resource from running
 */
record Condition(boolean ofCluster, String text, String setting, boolean isObstacle) {
  Factor factor(String resource) {
    return new Factor(
        Factor.Type.CONDITION,
        Factor.Impact.OTHER,
        resource,
        List.of(),
        setting,
        "",
        0,
        List.of(),
        ofCluster ? text : resource + " is " + text);
  }
}
