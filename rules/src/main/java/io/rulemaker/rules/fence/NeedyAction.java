package io.rulemaker.rules.fence;

/**
 * An action that requires fencing or quorum, in a transition that fences a node (specification
 * F-18). The subject's node is the fencing target.
 *
 * @param needsFencing true if the action requires all fencing to be complete, false if it requires
 *     quorum
 * @param start whether the action is a start
 * @param mayRunOnTarget whether the fencing target is a candidate node for the resource
 * @param unknownOnTarget whether the resource's state on the fencing target is unknown
 */
public record NeedyAction(
    boolean needsFencing, boolean start, boolean mayRunOnTarget, boolean unknownOnTarget) {}
