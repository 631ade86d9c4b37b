package io.rulemaker.harness.corpus;

/**
 * A test case of the corpus: one recorded cluster.
 *
 * @param name the case name, which is also the base name of its files
 * @param tier the group of the case in {@code cases.tsv}; higher tiers need more features
 * @param time the time at which to simulate the cluster, or null if none is specified
 */
public record CorpusCase(String name, int tier, String time) {}
