/** Tracks the fencings that a leader initiated: which node executes them, and their results. */
package io.rulemaker.membership.fencing;
