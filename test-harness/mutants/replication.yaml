- name: commit-without-quorum
  safeguard: A change is acknowledged only when a quorum has stored it.
  section: configuration-replication
  edits:
    - class: io.rulemaker.membership.leader.replication.WriteQuorum
      find: 'suffices(storedBy, after, omitsDisks)'
      replace: '!storedBy.isEmpty()'

- name: version-ignores-term
  safeguard: Configurations are ordered by the term of their write before their epoch.
  section: configuration-replication
  test: io.rulemaker.membership.ConfigurationTest#raisesAdminEpochWithoutOutrankingTheWritesOfLaterLeaders
  edits:
    - class: io.rulemaker.membership.ConfigurationVersion
      find: '.thenComparingLong(ConfigurationVersion::writtenIn)'
      replace: ''
    - class: io.rulemaker.membership.ConfigurationVersion
      find: 'ConfigurationVersion::numUpdates)'
      replace: 'ConfigurationVersion::numUpdates).thenComparingLong(ConfigurationVersion::writtenIn)'

- name: base-version-not-checked
  safeguard: A change is rejected unless it is based on the current configuration.
  section: configuration-replication
  edits:
    - class: io.rulemaker.membership.leader.replication.DocumentBuilder
      find: 'change.expected != null'
      replace: 'false'

- name: tickets-taken-from-status
  safeguard: >-
    A new leader takes the tickets from the newest configuration, not from the newest status.
  section: tickets
  edits:
    - class: io.rulemaker.membership.election.Takeover
      find: 'tickets().applyTo(status);'
      replace: ''

- name: tickets-never-expire
  safeguard: Ticket grants expire when the whole cluster restarts.
  section: tickets
  edits:
    - class: io.rulemaker.controller.TicketRecord
      find: '!Collections.disjoint(holders.values(), instances)'
      replace: 'true'

- name: recovering-member-counts
  safeguard: A recovering member does not count towards a quorum.
  section: wiped-and-restored-members
  edits:
    - class: io.rulemaker.controller.QuorumCounter
      find: 'seen.removeAll(recovering);'
      replace: ''

- name: readmission-without-quorum
  safeguard: >-
    A recovering member regains its vote only from a leader that has a quorum without it and has
    committed in its own term.
  section: wiped-and-restored-members
  edits:
    - class: io.rulemaker.membership.leader.HeartbeatResponseHandler
      find: 'isDocumentComplete() && term.hasQuorumRespondedSinceJoin(node)'
      replace: 'true'

- name: commit-misses-a-quorum
  safeguard: A commit without the unwritable members is stored in every quorum.
  section: unwritable-members
  test: io.rulemaker.membership.UnwritableMemberTest#oneOfThreeDisksCommitsNothing
  edits:
    - class: io.rulemaker.membership.leader.replication.WriteQuorum
      find: 'omitsDisks && isInEveryQuorum(votes)'
      replace: 'omitsDisks'
