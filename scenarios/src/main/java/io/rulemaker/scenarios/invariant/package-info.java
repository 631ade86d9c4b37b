/** Checks the invariants of a scenario while it runs on a simulated cluster. */
package io.rulemaker.scenarios.invariant;
