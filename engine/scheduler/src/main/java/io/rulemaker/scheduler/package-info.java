/**
 * The entry points of the scheduler: {@link io.rulemaker.scheduler.Scheduler} turns a cluster
 * snapshot into a decision.
 */
package io.rulemaker.scheduler;
