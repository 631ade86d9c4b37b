/**
 * The working set of one decision: nodes, resources, actions and their state. Every object in this
 * package belongs to a single scheduler run and is confined to one thread.
 */
package io.rulemaker.scheduler.model;
