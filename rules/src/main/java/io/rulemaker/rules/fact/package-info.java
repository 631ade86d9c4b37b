/**
 * The facts available to custom policies: the configuration, the observed state, and the time.
 * Policies match these facts and conclude records from the {@code place} and {@code demand}
 * packages. The reference in {@code docs/} is generated from these sources.
 */
package io.rulemaker.rules.fact;
