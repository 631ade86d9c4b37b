/**
 * Replays scenarios: the real controller, scheduler and operation runners in one thread on a
 * virtual clock, with simulated agents and fence devices.
 */
package io.rulemaker.scenarios.replay;
