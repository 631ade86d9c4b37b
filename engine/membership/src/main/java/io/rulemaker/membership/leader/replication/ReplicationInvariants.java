package io.rulemaker.membership.leader.replication;

import io.rulemaker.cib.CibVersion;
import io.rulemaker.controller.Voters;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.lease.CommittedCib;
import io.rulemaker.membership.lease.Term;
import java.util.Set;

/** The invariants of a configuration change, before it is written and before it is committed. */
record ReplicationInvariants(
    LocalNode self, Disk disk, Quorum quorum, Term term, CommittedCib committed) {

  /** Checks that new voters are reached by joint consensus. */
  void checkVoterChange(Voters next) {
    Voters current = committed.metadata().voters();
    Invariant.check(
        next.before() == null
            ? next.equals(current.settled())
            : current.before() == null
                && next.before().equals(current.members())
                && next.optionsBefore().equals(current.options()),
        "successive sets of voters are required jointly",
        current,
        next);
    Set<String> members = committed.metadata().members().names();
    Invariant.check(
        members.containsAll(next.memberNames()),
        "every voter is on the member list",
        next,
        members);
  }

  void checkWrite(ConfigurationChange change) {
    Invariant.check(term.isActive(), "a leader does not write after its term", term.number());
    checkVersion(change);
    Voters current = committed.metadata().voters();
    Voters next = quorum.metadataOf(change.cib()).voters();
    boolean adoptsMajority =
        current.options().provisional()
            && next.options().countsMajority()
            && next.equals(Voters.of(current.members(), next.options()));
    Invariant.check(
        change.voters != null || next.equals(current) || adoptsMajority,
        "only a voter change alters the voters",
        current,
        next);
  }

  void checkCommit(ConfigurationChange change, Set<String> storedBy) {
    checkVersion(change);
    Invariant.check(!storedBy.isEmpty(), "a committed change is on at least one disk");
    ConfigurationVersion version =
        ConfigurationVersion.of(new MemberDocument(0, term.number(), change.cib()));
    Invariant.check(
        !storedBy.contains(self.name()) || version.equals(disk.version()),
        "a leader counts its own copy only if the change is the version on its disk",
        version,
        disk.version());
  }

  private void checkVersion(ConfigurationChange change) {
    CibVersion current = CibVersion.of(committed.cib());
    CibVersion next = CibVersion.of(change.cib());
    // Compare differences, because a counter in a hand-edited CIB can overflow.
    long epochs = next.epoch() - current.epoch();
    long updates = next.numUpdates() - current.numUpdates();
    Invariant.check(
        next.adminEpoch() >= current.adminEpoch() && (epochs > 0 || (epochs == 0 && updates > 0)),
        "the committed version is lower than that of a change",
        current,
        next);
  }
}
