/**
 * A single-threaded simulated cluster with a virtual clock, and services, agents and fence devices
 * that consume virtual time. Used by both replays and simulations.
 */
package io.rulemaker.simulator;
