package io.rulemaker.analysis.explain;

import java.util.List;

/**
 * Explains why an action does or does not run.
 *
 * @param key the action's key
 * @param task its task
 * @param resource the resource; empty for node-level actions
 * @param node its node; empty if it has none
 * @param fate {@code done}, {@code blocked}, {@code not carried out} or {@code not needed}
 * @param why the reasons, the most direct first
 * @param waitsFor keys (with nodes) of the actions that must come first
 * @param holdsUp keys (with nodes) of the actions that wait for it
 */
public record ActionExplanation(
    String key,
    String task,
    String resource,
    String node,
    String fate,
    List<String> why,
    List<String> waitsFor,
    List<String> holdsUp) {}
