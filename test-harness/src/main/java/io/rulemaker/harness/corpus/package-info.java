/** Simulates recorded clusters and compares the decisions with the expected results. */
package io.rulemaker.harness.corpus;
