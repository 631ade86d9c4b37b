/**
 * Simulates whole clusters in one thread. Runs the production member code on virtual networks,
 * disks and clocks, injects random faults derived from a seed, and checks invariants after every
 * step. The same seed gives the same run.
 */
package io.rulemaker.harness.sim;
