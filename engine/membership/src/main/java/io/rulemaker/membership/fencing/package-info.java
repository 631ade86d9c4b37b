/** Tracks the fencings that a leader initiated: which node executes them, and their results. */
@NullMarked
package io.rulemaker.membership.fencing;

import org.jspecify.annotations.NullMarked;
