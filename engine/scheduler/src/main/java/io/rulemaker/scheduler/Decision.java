package io.rulemaker.scheduler;

import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.summary.TransitionSummary;
import io.rulemaker.scheduler.transition.TransitionGraph;

/**
 * The result of the scheduler.
 *
 * @param cluster the working set, with the observed state and the planned actions
 * @param graph the transition
 * @param summary the effects of the transition, for operators
 */
public record Decision(Cluster cluster, TransitionGraph graph, TransitionSummary summary) {}
