/** Benchmarks for the scheduler, the message bus and clusters with many executors. */
package io.rulemaker.harness.bench;
