/**
 * Recordings of running clusters: files of events and decisions, and a replay that recomputes the
 * decisions.
 */
package io.rulemaker.scenarios.recording;
