/** The leader's lease, which is valid while a quorum of followers responds to its heartbeats. */
@NullMarked
package io.rulemaker.membership.lease;

import org.jspecify.annotations.NullMarked;
