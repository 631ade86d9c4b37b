/** The leader's controller, its decisions, and the policy set that they use. */
package io.rulemaker.membership.leader.control;
