- name: witness-votes-for-both
  safeguard: The witness denies its vote to the other member until the holder's lease has ended.
  section: witness
  witness: true
  edits:
    - class: io.rulemaker.membership.voter.Witness
      find: 'return Refusal.HELD;'
      replace: ''
    - class: io.rulemaker.membership.voter.Witness
      find: 'nowMs >= heldUntilMs'
      replace: 'true'

- name: witness-forgets-lease
  safeguard: A restarted witness votes only for the previous holder until a full lease has passed.
  section: witness
  witness: true
  edits:
    - class: io.rulemaker.membership.voter.Witness
      find: 'nowMs + ballot.leaseMs()'
      replace: 'nowMs'

- name: witness-votes-for-outdated-member
  safeguard: The witness denies its vote to a member with an outdated configuration.
  section: witness
  witness: true
  edits:
    - class: io.rulemaker.membership.voter.Witness
      find: 'return Refusal.OUTDATED;'
      replace: ''

- name: two-node-writes-while-peer-uncertain
  safeguard: >-
    With two_node and fencing, a change is written only while the peer is connected or known to be
    down.
  section: special-cases
  edits:
    - class: io.rulemaker.membership.leader.replication.Replication
      find: 'isSoleWriter() || !control.fences()'
      replace: 'true'

- name: two-node-quorate-before-seeing-peer
  safeguard: With two_node, a member is quorate alone only once it has seen its peer.
  section: special-cases
  edits:
    - class: io.rulemaker.controller.QuorumCounter
      find: 'present.stream().filter(this::canAttest).anyMatch(sawAll::contains)'
      replace: 'true'

- name: witness-vote-never-expires
  safeguard: The holder counts the witness's vote only for two leases after it sent the request.
  section: witness
  witness: true
  edits:
    - class: io.rulemaker.membership.core.WitnessVote
      find: '&& self.nowMs() - grantedAtMs <= grantedLeaseMs'
      replace: ''

- name: two-node-commits-without-peer
  safeguard: With two_node, a change is committed only when all connected members have stored it.
  section: special-cases
  edits:
    - class: io.rulemaker.membership.leader.replication.WriteQuorum
      find: 'byAll && mayWrite'
      replace: '!storedBy.isEmpty() && mayWrite'

- name: no-second-turn
  safeguard: A leader whose follower may hold another preferred survivor waits two turns.
  section: two-members
  test: io.rulemaker.membership.FenceRaceTest#oneMemberSurvivesAtEveryMomentOfAMove
  edits:
    - class: io.rulemaker.membership.core.PreferredSurvivor
      find: '!agreed ? 2'
      replace: 'false ? 2'
