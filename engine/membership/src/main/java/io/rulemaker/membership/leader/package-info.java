/** The leader role: runs the controller and executes its effects. */
@NullMarked
package io.rulemaker.membership.leader;

import org.jspecify.annotations.NullMarked;
