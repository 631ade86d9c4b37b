package io.rulemaker.cib.value;

/**
 * The scores of the health values {@code red}, {@code yellow} and {@code green} (CF-27).
 *
 * @param red the score of {@code red}
 * @param yellow the score of {@code yellow}
 * @param green the score of {@code green}
 */
public record HealthScores(int red, int yellow, int green) {}
