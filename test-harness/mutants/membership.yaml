- name: no-joint-consensus
  safeguard: A change of the voters needs a quorum of both the old and the new voters.
  section: membership-changes
  edits:
    - class: io.rulemaker.controller.QuorumCounter
      find: 'expected.before() == null'
      replace: 'true'
    - class: io.rulemaker.membership.leader.replication.WriteQuorum
      find: 'isQuorum(votes) &&'
      replace: ''

- name: new-member-votes
  safeguard: >-
    A new member has no vote until it has the configuration (its recovering state masks this, and is
    also ignored).
  section: membership-changes
  edits:
    - class: io.rulemaker.controller.QuorumCounter
      find: 'seen.removeAll(recovering);'
      replace: >-
        seen.removeAll(recovering);
        present.stream().filter(members.names(Members.State.NEW)::contains).forEach(seen::add);
    - class: io.rulemaker.membership.core.Quorum
      find: 'checkQuorum(present);'
      replace: ''

- name: third-vote-while-peer-absent
  safeguard: With two_node, a third vote is added only while all members are connected.
  section: membership-changes
  test: io.rulemaker.membership.TwoNodesTest#thirdMemberGetsItsVoteOnlyWhenBothVotersAreConnected
  edits:
    - class: io.rulemaker.membership.leader.replication.VoterChanges
      find: '!present.containsAll(others)'
      replace: 'false'

- name: non-voter-attests
  safeguard: With two_node, only the two voters can attest that they have seen each other.
  section: membership-changes
  test: io.rulemaker.membership.TwoNodesTest#newMemberDoesNotGiveQuorumToRebootedMember
  reason: >-
    A run would need a third member to join while one voter is down, and that voter to reboot into a
    partition with only the new member.
  edits:
    - class: io.rulemaker.controller.QuorumCounter
      find: '.filter(this::canAttest)'
      replace: ''
    - class: io.rulemaker.membership.core.Quorum
      find: 'counter.canAttest(self.name()) &&'
      replace: ''

- name: non-voter-writes-after-fencing
  safeguard: >-
    With two_node, a leader without a vote writes after a fencing only once its voter has answered a
    later heartbeat.
  section: membership-changes
  test: io.rulemaker.membership.TwoNodesTest#leaderWithoutVoteWritesNothingIfItsVoterDidNotSurviveFencing
  reason: >-
    A run would need a third member to lead before it has a vote, the voters to fence each other,
    and a write before that leader detects the loss of its voter.
  edits:
    - class: io.rulemaker.membership.leader.registry.Peers
      find: 'followers.stream().filter(counter::canAttest).allMatch(responded::contains)'
      replace: 'true'

- name: ignore-policy-changed-while-peer-absent
  safeguard: >-
    With fencing, no-quorum-policy=ignore is not changed and no executor is added while a member is
    disconnected.
  section: membership-changes
  test: io.rulemaker.membership.IgnoredQuorumTest#keepsPolicyUntilAbsentMemberReturns
  reason: >-
    A run would need the policy to change and a node to be added while one member is down, and that
    member to start in isolation while the new node runs a resource.
  edits:
    - class: io.rulemaker.membership.leader.replication.Housekeeping
      find: '&& IgnoredQuorum.isCombinedWithFencing(cib)'
      replace: '&& false'

- name: two-node-restored-early
  safeguard: >-
    two_node is restored only after the third member is off the list and the watchdog commitments
    are withdrawn.
  section: membership-changes
  test: io.rulemaker.membership.TwoNodesTest#memberHasNoQuorumAloneWhileRemovedMemberStillRunsResources
  reason: >-
    A run would need a two_node cluster to grow and shrink again, and a partition between the
    remaining members before the removal is complete.
  edits:
    - class: io.rulemaker.membership.leader.replication.VoterChanges
      find: '!voters.memberNames().equals(wanted) && isPromised()'
      replace: 'false'
    - class: io.rulemaker.controller.Members
      find: 'all.size() - names(State.NEW).size() <= 2'
      replace: 'names(State.MEMBER).size() <= 2'

- name: lost-member-removed
  safeguard: >-
    A lost member and its node entry are removed only after it is fenced or confirmed down (the
    exclusion check for lost nodes masks this, and forgets a removed member).
  section: membership-changes
  test: io.rulemaker.membership.MutualExclusionTest#memberThatLeftResourceRunningIsRemovedOnlyOnceItIsDown
  edits:
    - class: io.rulemaker.membership.leader.replication.MemberChanges
      find: '(committed.nodes().get(name).mayRun() || leftResources)'
      replace: 'false'
    - class: io.rulemaker.membership.leader.replication.MemberChanges
      find: 'String what = "member " + name + " was removed";'
      replace: 'registry.assumeDown(name); String what = "member " + name + " was removed";'
    - class: io.rulemaker.membership.leader.replication.DeletionCheck
      find: 'node -> deletes(node, active, changed)'
      replace: 'node -> false'

- name: removal-breaks-quorum
  safeguard: >-
    A removal is rejected if the remaining connected members would lack quorum, or if another
    removal is in progress.
  section: membership-changes
  test: io.rulemaker.harness.sim.MemberChangesTest#rejectsRemovalOfUnknownMemberOrMemberNeededForQuorum
  edits:
    - class: io.rulemaker.membership.leader.replication.MemberChanges
      find: 'Voters after = Voters.of(remaining,'
      replace: 'Voters after = Voters.of(connected,'
    - class: io.rulemaker.membership.leader.replication.MemberChanges
      find: 'if (!other.equals(name))'
      replace: 'if (false)'

- name: members-changed-while-peer-uncertain
  safeguard: >-
    With two_node, the member list changes only while the peer is connected or known to be down
    (checked at the request and at the commit; both are removed).
  section: membership-changes
  test: io.rulemaker.membership.MemberChangeRejectionTest#addsNoMemberWhileUnfencedPeerMayHaveQuorum
  reason: >-
    A run would need a membership change in a partitioned two_node cluster without fencing, and a
    write in a later term on the other side.
  edits:
    - class: io.rulemaker.membership.leader.replication.MemberChanges
      find: 'term.quorate() && !control.fences() && !replication.isSoleWriter()'
      replace: 'false'
    - class: io.rulemaker.membership.leader.replication.Replication
      find: '|| (inProgress.members != null && !isSoleWriter())'
      replace: ''

- name: removal-strands-member
  safeguard: A removal is rejected if a disconnected member could not learn the new member list.
  section: membership-changes
  test: io.rulemaker.membership.MemberChangeRejectionTest#keepsLastMemberThatDisconnectedMemberKnows
  reason: >-
    A run would need one member to stay disconnected while every other member that it knows is
    replaced.
  edits:
    - class: io.rulemaker.membership.leader.replication.MemberChanges
      find: '!MissedMembers.canRejoin(committed.cib(), other, staying, term.followers().names())'
      replace: 'false'

- name: initial-list-not-committed
  safeguard: The member list from node.yaml is committed before it is first changed.
  section: membership-changes
  test: io.rulemaker.membership.MemberListTest#initialListIsStoredBeforeAChangeThatWaitedForFencing
  edits:
    - class: io.rulemaker.membership.leader.replication.Replication
      find: '!committed.metadata().hasStoredMembers() && isValid(how)'
      replace: 'false'

- name: member-number-reused
  safeguard: A removed member's number is reused only after 63 others.
  section: membership-changes
  edits:
    - class: io.rulemaker.controller.Members
      find: 'int number = next;'
      replace: 'int number = 0;'

- name: voters-changed-before-own-commit
  safeguard: A leader changes the voters only after it has committed a CIB in its own term.
  section: membership-changes
  test: io.rulemaker.membership.VoterChangesTest#newLeaderReplicatesFirstStepOfVoterChangeBeforeItWritesSecond
  edits:
    - class: io.rulemaker.membership.leader.replication.Replication
      find: 'public void changeVoters(Voters voters) { if (!committed.isWrittenIn(term))'
      replace: 'public void changeVoters(Voters voters) { if (false)'

- name: file-alone-gives-quorum
  safeguard: Until the quorum settings are committed, a quorum is also a majority.
  section: membership-changes
  test: io.rulemaker.membership.QuorumSettingsTest#fileAloneGivesNoQuorumBeforeFirstCommit
  edits:
    - class: io.rulemaker.controller.QuorumCounter
      find: 'settings.provisional()'
      replace: 'false'
