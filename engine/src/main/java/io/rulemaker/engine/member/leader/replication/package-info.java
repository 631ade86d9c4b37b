/** Commits changes to the configuration, the members and the voters, one at a time. */
package io.rulemaker.engine.member.leader.replication;
