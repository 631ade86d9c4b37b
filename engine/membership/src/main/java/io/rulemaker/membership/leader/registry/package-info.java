/** The nodes that may be running resources, their watchdog promises, and their departure. */
package io.rulemaker.membership.leader.registry;
