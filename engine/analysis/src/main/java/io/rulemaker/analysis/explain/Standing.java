package io.rulemaker.analysis.explain;

import java.util.List;

/**
 * The outcome of a decision for a resource on a node, with the reasons.
 *
 * @param runs whether the resource, or an instance of it, runs on the node after the transition
 * @param answer a one-sentence summary; ends with a colon if {@code points} is not empty
 * @param points the obstacles, or the actions that the resource waits for
 */
public record Standing(boolean runs, String answer, List<String> points) {}
