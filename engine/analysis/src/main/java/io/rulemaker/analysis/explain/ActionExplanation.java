package io.rulemaker.analysis.explain;

import java.util.List;

/**
 * Explains why an action does or does not run.
 *
 * @param resource empty for node-level actions
 * @param node empty if the action has no node
 * @param fate {@code planned}, {@code blocked}, {@code not executed} or {@code not needed}
 * @param why the reasons, the most direct first
 * @param waitsFor keys (with nodes) of the actions that must come first
 * @param holdsUp keys (with nodes) of the actions that wait for this action
 * @param rules the rules that relate this action to others, each preceded by the relation
 */
public record ActionExplanation(
    String key,
    String task,
    String resource,
    String node,
    String fate,
    List<String> why,
    List<String> waitsFor,
    List<String> holdsUp,
    List<String> rules) {}
