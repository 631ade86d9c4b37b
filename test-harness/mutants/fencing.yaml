- name: fenced-instance-admitted
  safeguard: >-
    An instance that was fenced and reconnects is not admitted.
  section: fencing
  edits:
    - class: io.rulemaker.membership.leader.registry.NodeRegistry
      find: 'byDevice ?'
      replace: 'false ?'

- name: restart-ends-fencing
  safeguard: >-
    A fencing also applies to the later instances that inherit its resources.
  section: fencing
  test: io.rulemaker.membership.FencedIncarnationTest#restartOfTheServiceDoesNotEndTheFencing
  edits:
    - class: io.rulemaker.membership.Incarnation
      find: 'previous != null'
      replace: 'false'

- name: recovery-before-fencing-is-committed
  safeguard: >-
    With storage fencing, a resource is recovered only after a quorum has recorded the fencing.
  section: fencing
  test: io.rulemaker.membership.FencedIncarnationTest#recoveryWaitsUntilTheFencingIsCommitted
  edits:
    - class: io.rulemaker.membership.leader.DispatchDecider
      find: 'facts.is(PartitionFact.FENCINGS_RECORDED)'
      replace: 'true'

- name: unfencing-before-commit
  safeguard: >-
    A leader with quorum unfences a node only after it has committed its record.
  section: fencing
  test: io.rulemaker.membership.FencedIncarnationTest#unfencingWaitsUntilTheReturnIsCommitted
  edits:
    - class: io.rulemaker.membership.leader.DispatchDecider
      find: 'facts.is(target, NodeFact.RECORDED) && facts.is(PartitionFact.SOLE_WRITER)'
      replace: 'true'

- name: lost-node-is-unfenced
  safeguard: Only a connected node is unfenced.
  section: fencing
  test: io.rulemaker.membership.FencedIncarnationTest#changeOfTheDeviceDoesNotUnfenceALostNode
  edits:
    - class: io.rulemaker.membership.leader.DispatchDecider
      find: 'unfences && !facts.is(target, NodeFact.ADMITTED)'
      replace: 'false'

- name: unfencing-during-fencing
  safeguard: An unfencing waits for the pending fencings of its target.
  section: fencing
  test: io.rulemaker.membership.FencedIncarnationTest#unfencingThatIsDueDuringAFencingDoesNotUndoIt
  edits:
    - class: io.rulemaker.membership.leader.DispatchDecider
      find: 'facts.is(target, NodeFact.MAY_YET_BE_FENCED)'
      replace: 'false'

- name: fencing-during-unfencing
  safeguard: A fencing waits for the pending unfencings of its target.
  section: fencing
  test: io.rulemaker.membership.FencedIncarnationTest#slowUnfencingDoesNotUndoALaterFencing
  edits:
    - class: io.rulemaker.membership.fencing.FencingCoordinator
      find: 'it.request().unfences() && it.target().equals(fencing.target())'
      replace: 'false'

- name: fencing-applies-to-later-instance
  safeguard: >-
    The result of a fencing applies to the targeted instance, never to one that started later.
  section: fencing
  test: io.rulemaker.membership.HealthyQuorumTest#doesNotApplyInheritedFencingConfirmationToRebootedMember
  edits:
    - class: io.rulemaker.membership.leader.FencingHandler
      find: '!fencing.hasTargetRestarted()'
      replace: 'true'
    - class: io.rulemaker.membership.leader.FencingHandler
      find: 'admitted == null || admitted.equals(targetInstance)'
      replace: 'true'

- name: watchdog-wait-without-quorum
  safeguard: A watchdog wait fails if the leader lacked quorum at any time during it.
  section: watchdog-fencing
  test: io.rulemaker.membership.WitnessWatchdogTest#watchdogWaitFailsIfLeaderHasLostQuorum
  edits:
    - class: io.rulemaker.membership.fencing.FencingCoordinator
      find: 'quorateSinceMs <= fencing.startedMs'
      replace: 'true'

- name: watchdog-deadline-lost-on-restart
  safeguard: The deadline for feeding the watchdog survives a restart of the service.
  section: watchdog-fencing
  witness: true
  edits:
    - class: io.rulemaker.fencing.watchdog.WatchdogFeeder
      find: 'store.load()'
      replace: >-
        store.load().map(old -> WatchdogState.withoutDeadline(old.timing()))

- name: watchdog-released-before-commit
  safeguard: >-
    A member honors its commitment until a heartbeat reports that the end of watchdog fencing is
    committed.
  section: watchdog-fencing
  witness: true
  test: io.rulemaker.membership.WatchdogFencingTest#doesNotSuspendSelfFencingForUncommittedMaintenanceMode
  edits:
    - class: io.rulemaker.membership.core.Watchdogs
      find: 'released ? Mode.OFF : Mode.ENDING'
      replace: 'Mode.OFF'

- name: witness-removal-ends-promise
  safeguard: A member honors its promise until a heartbeat releases it, also on a return to two_node.
  section: watchdog-fencing
  witness: true
  test: io.rulemaker.membership.WitnessWatchdogTest#uncommittedRemovalOfTheWitnessDoesNotEndAPromise
  edits:
    - class: io.rulemaker.membership.core.Watchdogs
      find: 'released ? Mode.OFF : Mode.ENDING'
      replace: 'released || canBothBeQuorate() ? Mode.OFF : Mode.ENDING'

- name: uncommitted-loss-detection-used
  safeguard: >-
    Until its first commit, a new leader uses no longer a loss detection time than any recorded
    promise.
  section: watchdog-fencing
  witness: true
  test: io.rulemaker.membership.UncommittedLossDetectionTest#newLeaderDoesNotAnnounceTheChange
  edits:
    - class: io.rulemaker.membership.NodeRecords
      find: '.reduce(maxMs, Math::min)'
      replace: '.reduce(maxMs, (configured, promised) -> configured)'

- name: deadline-extended-without-standing
  safeguard: A longer loss detection time does not postpone the reset of a member without standing.
  section: watchdog-fencing
  witness: true
  test: io.rulemaker.membership.UncommittedLossDetectionTest#changeDuringAWatchdogWaitDoesNotPostponeTheReset
  edits:
    - class: io.rulemaker.membership.core.Lease
      find: 'timeout.ms() < promised.ms() ? timeout : promised'
      replace: 'timeout'

- name: watchdog-wait-omits-second-countdown
  safeguard: The watchdog wait includes the countdown that closing the device restarts.
  section: watchdog-timing
  witness: true
  edits:
    - class: io.rulemaker.scheduler.config.LossDetection
      find: '+ 2 * deviceMs;'
      replace: '+ deviceMs;'

- name: watchdog-wait-omits-leases
  safeguard: >-
    The watchdog wait includes the leases during which the target may still have standing.
  section: watchdog-timing
  witness: true
  edits:
    - class: io.rulemaker.scheduler.config.LossDetection
      find: 'return 2 * leaseMs() + selfFencingGraceMs'
      replace: 'return selfFencingGraceMs'

- name: fencing-target-keeps-standing
  safeguard: A heartbeat that names a member as a fencing target gives it no standing.
  section: watchdog-timing
  witness: true
  edits:
    - class: io.rulemaker.membership.voter.LeaderMessageHandler
      find: 'heartbeat.quorate(), fenced);'
      replace: 'heartbeat.quorate(), false);'

- name: commitment-kept-after-shutdown
  safeguard: >-
    A member that shuts down with resources running loses its watchdog promise.
  section: watchdog-fencing
  witness: true
  edits:
    - class: io.rulemaker.membership.NodeRecord
      find: 'fenced, null, running'
      replace: 'fenced, watchdog, running'
    - class: io.rulemaker.membership.NodeRecord
      find: '(left && watchdog != null)'
      replace: 'false'

- name: rebooted-target-joins
  safeguard: A rebooted node is not admitted while a device may act on it.
  section: fencing
  edits:
    - class: io.rulemaker.membership.fencing.RebootedTargets
      find: 'return running.stream()'
      replace: 'return false && running.stream()'

- name: unfencing-overtakes-unanswered-call
  safeguard: An unfencing waits while a fencing without an answer may still take effect.
  section: fencing
  test: io.rulemaker.membership.LateStorageFencingTest#afterCallsHaveTimedOutWithinOneTerm
  edits:
    - class: io.rulemaker.membership.fencing.FencingCoordinator
      find: '|| unanswered.mayAct(node, self.nowMs())'
      replace: ''

- name: minority-ends-its-fencing-delay
  safeguard: A fencer that has lost quorum withdraws a fencing that waits for its device.
  section: fencing
  test: io.rulemaker.membership.ObsoleteFencingTest#isolatedLeaderSparesMemberOfNewMajority
  edits:
    - class: io.rulemaker.membership.core.ObsoleteFencings
      find: '|| (hadQuorum && !quorate)'
      replace: ''

- name: unanswered-call-forgotten
  safeguard: A rebooted node stays out after a call of its device has timed out.
  section: fencing
  test: io.rulemaker.membership.RebootDuringFencingTest#rebootedMemberRunsNothingUntilTimedOutCallHasActed
  edits:
    - class: io.rulemaker.membership.fencing.FencingCoordinator
      find: 'if (event.result().unanswered())'
      replace: 'if (false)'
