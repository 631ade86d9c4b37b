package io.rulemaker.cib.value;

/** The scores of the health values {@code red}, {@code yellow} and {@code green} (CF-27). */
public record HealthScores(int red, int yellow, int green) {}
