/** The state machine of an executor, which is a node without a vote. */
package io.rulemaker.membership.executor;
