/** Commits changes to the configuration, the members and the voters, one at a time. */
package io.rulemaker.membership.leader.replication;
