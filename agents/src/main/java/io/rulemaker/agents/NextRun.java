package io.rulemaker.agents;

import io.rulemaker.cib.value.TransitionKey;

/**
 * The run of a recurring operation whose result is awaited.
 *
 * @param series the action that started the recurring operation
 * @param number counts the results so far
 * @param delayMs the time from the previous result until this run is due
 */
record NextRun(TransitionKey series, long number, String operation, long delayMs, long timeoutMs) {}
