/** Tracks the nodes that may be running resources, their watchdog promises and their shutdowns. */
package io.rulemaker.membership.leader.registry;
