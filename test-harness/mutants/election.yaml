- name: vote-sent-before-persisted
  safeguard: A member writes its vote to disk before it sends it.
  section: leader-election
  edits:
    - class: io.rulemaker.membership.voter.VoteRequestHandler
      find: 'disk.vote('
      replace: 'disk.voteWithoutWaiting('
    - class: io.rulemaker.membership.core.Disk
      find: 'private MemberDocument withPromise(long term) {'
      replace: >-
        public void voteWithoutWaiting(long term, Callback callback) { promise(term, problem -> {});
        durable = durable.withPromise(term); callback.done(null); } private MemberDocument
        withPromise(long term) {
    - class: io.rulemaker.membership.core.Disk
      find: 'durable = inProgress;'
      replace: >-
        durable = inProgress.withPromise(Math.max(inProgress.promised(), durable.promised()));

- name: vote-in-lower-term
  safeguard: A member denies its vote if it has voted in a higher term.
  section: leader-election
  edits:
    - class: io.rulemaker.membership.voter.VoteRequestHandler
      find: 'request.term() < disk.promised()'
      replace: 'false'
    - class: io.rulemaker.membership.voter.VoteRequestHandler
      find: 'if (request.term() == disk.durable().promised())'
      replace: >-
        if (request.term() == disk.durable().promised() && request.term() == disk.promised())
    - class: io.rulemaker.membership.core.Disk
      find: 'term >= promised()'
      replace: 'true'
    - class: io.rulemaker.membership.voter.MemberInvariants
      find: 'voted >= stored'
      replace: 'true'

- name: follower-votes-for-rival
  safeguard: A member denies its vote while it follows another leader.
  section: leader-election
  edits:
    - class: io.rulemaker.membership.voter.VoteRequestHandler
      find: 'supported != null && !supported.leader().equals(candidate)'
      replace: 'false'

- name: newest-configuration-ignored
  safeguard: A new leader starts from the newest configuration among its voters.
  section: leader-election
  edits:
    - class: io.rulemaker.membership.election.Election
      find: 'newest = new MemberDocument(0, version.writtenIn(), state.cib());'
      replace: ''

- name: terms-not-unique
  safeguard: A term ends in the candidate's member number, so no two leaders share one.
  section: terminology
  edits:
    - class: io.rulemaker.membership.core.Quorum
      find: '+ members().rank(self.name())'
      replace: ''

- name: leader-resigns-after-one-lease
  safeguard: A leader without a response from a quorum resigns only after the response timeout.
  section: failure-detection
  run: disturbances
  edits:
    - class: io.rulemaker.membership.lease.Term
      find: 'quorate ? self.responseTimeoutMs() - self.leaseMs() : self.leaseMs()'
      replace: 'quorate ? 1 : self.leaseMs()'

- name: stalled-leader-kept
  safeguard: >-
    A follower that can reach a better quorum campaigns if its leader has no quorum or cannot
    commit.
  section: leader-election
  run: liveness
  test: io.rulemaker.membership.HealthyQuorumTest#replacesLeaderThatCannotCommitBecauseItsDiskFails
  edits:
    - class: io.rulemaker.membership.election.StalledLeaderDetector
      find: '!canReplaceLeader(leader, heartbeat)'
      replace: 'true'

- name: executor-accepts-minority-leader
  safeguard: An executor accepts only a leader with quorum.
  section: special-cases
  executors: true
  edits:
    - class: io.rulemaker.membership.executor.ExecutorNode
      find: '!heartbeat.quorate() ||'
      replace: ''

- name: implausible-term-accepted
  safeguard: A message with an implausibly high term is rejected.
  section: implausible-terms
  test: io.rulemaker.membership.ImplausibleTermTest#ignoresImplausibleTermInAnyMessageFromAnySender
  reason: No fault makes a node send such a term.
  edits:
    - class: io.rulemaker.membership.core.TermFilter
      find: 'return term <= limit;'
      replace: 'return true;'
