- name: left-running-forgotten
  safeguard: A node that shuts down remains a holder of the resources that it leaves running.
  section: mutual-exclusion
  edits:
    - class: io.rulemaker.membership.leader.registry.ExclusionGuard
      find: 'put(node, new NodeRecord(Contact.LEFT, left));'
      replace: ''

- name: migration-target-not-ready
  safeguard: >-
    A live migration begins only after its target is committed as a holder and, with a watchdog, has
    acknowledged it.
  section: mutual-exclusion
  edits:
    - class: io.rulemaker.membership.leader.ActionDispatcher
      find: 'this::isReadyForMigration'
      replace: 'target -> true'

- name: holder-counts-as-stopped
  safeguard: A member that is listed in committed-holders never counts as stopped.
  section: planned-stops
  test: io.rulemaker.membership.PlannedStopTest#migrationTargetIsFencedDespiteItsRecordedStop
  reason: >-
    A run would need the target of a live migration to lose quorum and shut down before the
    migration ends, and a new leader to inherit that stop before any commit.
  edits:
    - class: io.rulemaker.membership.leader.registry.StoppedMembers
      find: 'members.remove(holder.node())'
      replace: '{}'

- name: returning-member-awaits-no-commit
  safeguard: >-
    A stopped member that returns receives no activation until a quorum has committed a newer
    version.
  section: planned-stops
  test: io.rulemaker.membership.PlannedStopTest#returningMemberStartsNothingInTheVersionOfItsStop
  reason: >-
    A run would need a member to stop and return while its leader has no quorum, without an
    election or any other change that causes a commit.
  edits:
    - class: io.rulemaker.membership.leader.registry.StoppedMembers
      find: 'Set.copyOf(uncommitted.keySet())'
      replace: 'Set.of()'

- name: unreliable-stops-trusted
  safeguard: >-
    Recorded stops are discarded without fencing, with no-quorum-policy=ignore, and with two_node
    and no witness.
  section: planned-stops
  edits:
    - class: io.rulemaker.membership.leader.registry.StoppedMembers
      find: 'return self.options(committed.cib())'
      replace: 'return true || self.options(committed.cib())'
