/**
 * The cluster events available to custom policies. The leader records them, and the scheduler
 * passes them to Drools with their timestamps, so that rules can use sliding windows and temporal
 * operators. The reference in {@code docs/} is generated from these sources.
 */
package io.rulemaker.rules.event;
