- name: left-running-forgotten
  safeguard: A node that shuts down remains a holder of the resources that it leaves running.
  section: mutual-exclusion
  edits:
    - class: io.rulemaker.membership.leader.registry.ExclusionGuard
      find: 'put(node, new Entry(Contact.LEFT, left));'
      replace: ''

- name: migration-target-not-ready
  safeguard: >-
    A live migration begins only after its target has reserved the instance.
  section: live-migration
  edits:
    - class: io.rulemaker.membership.leader.DispatchDecider
      find: 'action.request().migrationTarget() != null'
      replace: 'false'

- name: holder-counts-as-stopped
  safeguard: >-
    A member that shuts down with a hold is never recorded as down.
  section: planned-stops
  edits:
    - class: io.rulemaker.membership.NodeRecord
      find: 'running.isEmpty()'
      replace: 'true'
    - class: io.rulemaker.membership.leader.registry.RegistryInvariant
      find: 'contact == null || !registry.areRecordsApplied()'
      replace: 'true'

- name: reservation-released-early
  safeguard: >-
    No probe or stop releases a reservation while the migration may still be running.
  section: live-migration
  test: io.rulemaker.membership.MigrationReservationTest#probeBeforeTheArrivalDoesNotReleaseTheTarget
  edits:
    - class: io.rulemaker.membership.leader.registry.ExclusionGuard
      find: 'hasState(target, Hold.State.RESERVED) &&'
      replace: 'false &&'

- name: returning-member-awaits-no-commit
  safeguard: >-
    A new instance receives no action until a quorum has recorded it.
  section: node-records
  test: io.rulemaker.membership.PlannedStopTest#returningMemberStartsNothingInTheVersionOfItsStop
  edits:
    - class: io.rulemaker.membership.NodeRecord
      find: 'Objects.equals(instance, current.instance)'
      replace: 'true'

- name: unreliable-stops-trusted
  safeguard: >-
    No node is recorded as down without fencing, with no-quorum-policy=ignore, and with two_node and
    no witness.
  section: node-records
  edits:
    - class: io.rulemaker.membership.leader.registry.NodeRegistry
      find: 'return !quorum.counter().usesTwoNodeQuorum()'
      replace: 'return true || !quorum.counter().usesTwoNodeQuorum()'

- name: idle-instance-counts-as-stopped
  safeguard: >-
    Only an instance that has announced its stop is published as stopped.
  section: planned-stops
  witness: true
  test: io.rulemaker.membership.WitnessWatchdogTest#idleSurvivorOfAFencingIsFencedAgainWhenItIsIsolated
  edits:
    - class: io.rulemaker.membership.leader.registry.NodeRegistry
      find: 'change(node, NodeRecord::confirmedDown);'
      replace: 'recordLeft(node, List.of());'

- name: probe-releases-reservation
  safeguard: A probe does not release the target of a running migration.
  section: live-migration
  test: io.rulemaker.membership.MigrationReservationTest#probeBeforeTheArrivalDoesNotReleaseTheTarget
  edits:
    - class: io.rulemaker.controller.port.Hold
      find: '|| request.meta().containsKey(OperationRequest.AWAITS_MIGRATION)'
      replace: ''

- name: restart-outlasts-loss
  safeguard: The loss of a node ends the exception for a restart in place.
  section: mutual-exclusion
  test: io.rulemaker.membership.RestartInPlaceTest#endsWhenAnotherNodeIsLost
  edits:
    - class: io.rulemaker.membership.leader.registry.ExclusionGuard
      find: 'restartable.clear();'
      replace: ''
