/** The leader's lease, which is valid while a quorum of followers responds to its heartbeats. */
package io.rulemaker.membership.lease;
