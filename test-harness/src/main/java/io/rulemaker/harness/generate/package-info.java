/**
 * Generates clusters from a seed or with a given size, for differential tests, fuzzing and
 * benchmarks.
 */
package io.rulemaker.harness.generate;
