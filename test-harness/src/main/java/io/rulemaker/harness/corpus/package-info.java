/** Simulates recorded clusters and compares the decisions with the expected ones. */
package io.rulemaker.harness.corpus;
