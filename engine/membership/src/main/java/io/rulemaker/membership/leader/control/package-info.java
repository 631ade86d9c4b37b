/** The leader's controller, its decisions, and the policy set that they use. */
@NullMarked
package io.rulemaker.membership.leader.control;

import org.jspecify.annotations.NullMarked;
