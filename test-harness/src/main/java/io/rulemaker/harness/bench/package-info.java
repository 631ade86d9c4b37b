/** Benchmarks decisions in cold processes, compared with another scheduler, and in a warm JVM. */
package io.rulemaker.harness.bench;
