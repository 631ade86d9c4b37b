package io.rulemaker.scenarios.explore;

import java.util.List;

/**
 * A failure that the search found, shrunk to its essential steps.
 *
 * @param expected the invariant that is violated
 * @param actual what happens instead
 * @param run the number of the first run that failed; 0 if no random step is needed
 * @param steps the steps, in the syntax of a scenario file; empty if the cluster fails at startup
 * @param scenario the text of a self-contained scenario file that reproduces the failure
 */
public record Finding(
    String expected, String actual, int run, List<String> steps, String scenario) {}
