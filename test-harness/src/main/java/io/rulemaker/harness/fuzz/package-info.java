/**
 * Feeds corrupted input to the readers and the scheduler, which must produce either a decision or a
 * one-line error.
 */
package io.rulemaker.harness.fuzz;
