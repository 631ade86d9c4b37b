package io.rulemaker.analysis.explain;

import io.rulemaker.controller.report.Factor;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A condition that affects a resource independently of scores, such as maintenance mode.
 *
 * @param ofCluster true if the text is a full sentence about the cluster or a parent resource;
 *     false if it is a phrase that follows "the resource is"
 * @param isObstacle whether the condition prevents the resource from running
 */
record Condition(boolean ofCluster, String text, boolean isObstacle) {
  private static final Pattern SETTING = Pattern.compile("\\(([a-z-]+)[=)]");

  /** Returns the condition as a factor, named after the setting that it cites. */
  Factor factor(String resource) {
    String setting =
        SETTING.matcher(text).results().map(found -> found.group(1)).findFirst().orElse("");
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
