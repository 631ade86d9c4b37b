/** Tracks the executors of a leader, and delays resource starts until their state is known. */
package io.rulemaker.membership.leader.executors;
