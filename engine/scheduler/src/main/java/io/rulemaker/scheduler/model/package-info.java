/**
 * The working set of one decision: nodes, resources, actions and their state. Everything here
 * belongs to a single scheduler run and is confined to one thread.
 */
package io.rulemaker.scheduler.model;
