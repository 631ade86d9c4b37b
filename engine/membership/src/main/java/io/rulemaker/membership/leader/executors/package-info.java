/** What a leader knows about executors, and how it learns their state before starting resources. */
package io.rulemaker.membership.leader.executors;
