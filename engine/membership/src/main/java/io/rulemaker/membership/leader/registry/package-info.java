/** Tracks the nodes that may be running resources, their watchdog promises and their shutdowns. */
@NullMarked
package io.rulemaker.membership.leader.registry;

import org.jspecify.annotations.NullMarked;
