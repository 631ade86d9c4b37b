/** Commits changes to the configuration, the members and the voters, one at a time. */
@NullMarked
package io.rulemaker.membership.leader.replication;

import org.jspecify.annotations.NullMarked;
