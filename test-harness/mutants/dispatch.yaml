- name: fencing-not-awaited
  safeguard: >-
    Actions wait for the fencing that precedes them in the transition (the exclusion check for lost
    nodes masks this, and is also removed).
  section: action-dispatch
  edits:
    - class: io.rulemaker.controller.ActionStarter
      find: 'expectResponse(action, request.timeoutMs(), step);'
      replace: >-
        if (request.unfences()) { expectResponse(action, request.timeoutMs(), step); } else {
        transition.run().confirm(action.id()); }
    - class: io.rulemaker.membership.leader.registry.ExclusionGuard
      find: 'contact == Contact.LOST && needsFencing'
      replace: 'false && needsFencing'

- name: earlier-action-not-awaited
  safeguard: An action waits for an action of an earlier leader on the same resource and node.
  section: action-dispatch
  edits:
    - class: io.rulemaker.controller.Transitions
      find: 'running.addAll(inherited);'
      replace: ''

- name: dependent-action-overtakes
  safeguard: An action waits for the running actions of related resources.
  section: action-dispatch
  edits:
    - class: io.rulemaker.controller.WaitingActions
      find: 'holdRelated(running);'
      replace: ''

- name: lease-never-expires
  safeguard: A quorate leader acts only if a quorum has answered within the lease.
  section: action-dispatch
  edits:
    - class: io.rulemaker.membership.lease.Term
      find: 'Math.max(revalidatedMs, self.nowMs() - self.leaseMs())'
      replace: 'revalidatedMs'

- name: lease-not-revalidated
  safeguard: After the loss of a follower, a leader acts only when a quorum has answered again.
  section: action-dispatch
  edits:
    - class: io.rulemaker.membership.lease.Term
      find: 'revalidatedMs = self.nowMs(); witness.requireReconfirmation();'
      replace: ''

- name: promotion-before-probes
  safeguard: >-
    A promotion waits for the probes of its resource (the exclusion check of promoted-max masks
    this, and is also removed).
  section: action-dispatch
  test: io.rulemaker.controller.CleanUpTest#promotesNoInstanceUntilThePreviouslyPromotedOneIsProbed
  edits:
    - class: io.rulemaker.controller.ExtraOrderings
      find: 'graph.require(probe, promotion)'
      replace: '{}'
    - class: io.rulemaker.membership.leader.registry.ExclusionGuard
      find: 'promoted.size() < limit(request, "promoted_max")'
      replace: 'true'

- name: history-deleted-before-stop
  safeguard: >-
    A history is deleted only after the resource has stopped (the same check in RedundantActions masks
    this, and is also removed).
  section: action-dispatch
  edits:
    - class: io.rulemaker.controller.ExtraOrderings
      find: 'graph.require(stop, deletion)'
      replace: '{}'
    - class: io.rulemaker.controller.RedundantActions
      find: '|| erasesActiveHistory(deletion)'
      replace: ''

- name: dispatch-to-unregistered-node
  safeguard: A node receives actions only after a quorum has stored a configuration that lists it.
  section: action-dispatch
  edits:
    - class: io.rulemaker.membership.leader.DispatchDecider
      find: 'allAre(action, NodeFact.RECORDED)'
      replace: 'true'

- name: dispatch-to-awaited-executor
  safeguard: >-
    An executor receives actions only after it has registered with this leader (a dispatch that
    names no instance masks this, and names the last known one instead).
  section: action-dispatch
  executors: true
  edits:
    - class: io.rulemaker.membership.leader.DispatchDecider
      find: 'facts.is(action.node(), NodeFact.REGISTERED)'
      replace: 'true'
    - class: io.rulemaker.membership.leader.ActionDispatcher
      find: 'term.followers().instance(node)'
      replace: 'term.instance(node)'

- name: exclusion-check-ignored
  safeguard: A start, promotion or migration is sent only if it passes the exclusion check.
  section: action-dispatch
  edits:
    - class: io.rulemaker.membership.leader.DispatchDecider
      find: 'obstacles.isEmpty()'
      replace: 'true'

- name: brokers-do-not-confirm
  safeguard: >-
    On Kafka, a leader runs an action on its own node only after the brokers have accepted it.
  section: action-dispatch
  test: io.rulemaker.transport.LinkRoutesTest#runsActionOnlyWhenBusConfirmsIt
  reason: The simulator replaces the transport.
  edits:
    - class: io.rulemaker.transport.CamelClusterLink
      find: 'channel.confirm(action);'
      replace: 'action.run();'

- name: deposed-leader-obeyed
  safeguard: >-
    A follower accepts actions only from its current leader and term (the term check of
    OperationRunner masks this, and is also removed).
  section: action-dispatch
  test: io.rulemaker.membership.DeposedLeaderTest#followerRejectsDelayedStartFromDeposedLeader
  edits:
    - class: io.rulemaker.membership.voter.LeaderMessageHandler
      find: 'if (following == null || !sender.equals(following.leader())) {'
      replace: >-
        if (message instanceof Dispatch stale && (following == null || stale.action().term() !=
        following.term())) { localActions.perform(stale.action()); return Optional.empty(); } if
        (following == null || !sender.equals(following.leader())) {
    - class: io.rulemaker.agents.OperationRunner
      find: 'action.term() < newestTerm'
      replace: 'false'

- name: late-action-accepted
  safeguard: >-
    A member with a watchdog deadline accepts an activation only while it has standing.
  section: activation-rule
  witness: true
  test: io.rulemaker.membership.StandingTest#fencingTargetRejectsStartThatWasAlreadyOnItsWay
  edits:
    - class: io.rulemaker.membership.core.ActivationRule
      find: '!watchdog.hasDeadline()'
      replace: 'true'

- name: duplicate-action-performed
  safeguard: A node performs a duplicated action only once.
  section: action-dispatch
  edits:
    - class: io.rulemaker.membership.core.DuplicateFilter
      find: 'add(action.term() + " " + action.key() + " " + action.request().key())'
      replace: 'true'

- name: operations-overlap
  safeguard: An operation begins only when the previous one on the resource has finished.
  section: action-dispatch
  edits:
    - class: io.rulemaker.agents.ResourceQueue
      find: 'while (!busy && !waiting.isEmpty())'
      replace: 'while (!waiting.isEmpty())'

- name: delayed-start-overtaken
  safeguard: No probe or stop overtakes an activation that waits for its start-delay.
  section: action-dispatch
  test: io.rulemaker.membership.HealthyQuorumTest#probeAfterRejoinDoesNotDuplicateADelayedStart
  edits:
    - class: io.rulemaker.agents.ResourceQueue
      find: 'if (entry.action.request().type().isActivating())'
      replace: 'if (false)'

- name: orphaned-agent-not-awaited
  safeguard: An operation waits for an agent of its resource that outlived a crash of the service.
  section: action-dispatch
  test: io.rulemaker.agents.OrphanedAgentsTest#probeWaitsOnlyForOrphanedAgentOfSameResource
  reason: The simulator starts no agent processes.
  edits:
    - class: io.rulemaker.agents.process.RunningAgents
      find: 'fields[3].equals(next.resource())'
      replace: 'false'

- name: old-definition-not-stopped
  safeguard: >-
    A resource that was started with other parameters is stopped before it starts again (stops with
    the start parameters mask this, and are also removed).
  section: action-dispatch
  edits:
    - class: io.rulemaker.agents.StartedResources
      find: '!hasSameDefinition(known.origin(), requested)'
      replace: 'false'
    - class: io.rulemaker.agents.StartedResources
      find: 'TASKS_USING_START_PARAMETERS.contains(requested.type()) ||'
      replace: ''

- name: promotable-instances-independent
  safeguard: The instances of a promotable clone wait for each other.
  section: action-dispatch
  run: plans
  test: io.rulemaker.membership.PromotionOrderTest#instanceStopsOnlyAfterAnotherOneHasStarted
  edits:
    - class: io.rulemaker.controller.Dependencies
      find: '|| clone.config.promotable()'
      replace: ''

- name: running-action-keeps-no-capacity
  safeguard: >-
    A running action keeps the capacity of its resource (the orderings for capacity in the graph
    mask this, and are also removed).
  section: action-dispatch
  run: plans
  test: io.rulemaker.membership.HeldActionsTest#startWaitsForAProbeThatMayFindAnotherUserOfItsNode
  edits:
    - class: io.rulemaker.controller.WaitingActions
      find: 'holdForCapacity(running);'
      replace: ''
    - class: io.rulemaker.controller.Planner
      find: 'new CapacityOrderings(graph, scheduled.cluster(), deadlock).add();'
      replace: ''

- name: service-stops-while-start-waits
  safeguard: A healthy service keeps running while its start waits.
  section: action-dispatch
  run: plans
  test: io.rulemaker.membership.RunningActionsTest#keepsAServiceRunningWhileItsTargetHasNoCapacity
  edits:
    - class: io.rulemaker.controller.WaitingActions
      find: 'holdPreparations(action, running);'
      replace: ''

- name: host-fenced-under-escaping-guest
  safeguard: A connected host is fenced only after its guests have left.
  section: action-dispatch
  run: plans
  test: io.rulemaker.membership.HeldActionsTest#hostIsFencedOnlyAfterItsGuestHasLeft
  edits:
    - class: io.rulemaker.controller.WaitingActions
      find: 'serial || escapes.test(each)'
      replace: 'serial'
