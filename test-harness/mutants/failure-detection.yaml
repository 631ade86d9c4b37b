- name: own-pause-blamed-on-peers
  safeguard: The failure detector does not count a pause of its own host.
  section: failure-detection
  bus: jgroups
  edits:
    - class: io.rulemaker.transport.jgroups.FailureDetector
      find: 'nowMs - nextCheckMs <= intervalMs()'
      replace: 'true'

- name: node-lost-after-one-lease
  safeguard: A silent node is lost only after the loss detection time.
  section: failure-detection
  run: disturbances
  bus: jgroups
  edits:
    - class: io.rulemaker.transport.jgroups.FailureDetector
      find: 'silentSinceMs + timeout.ms()'
      replace: 'silentSinceMs + timeout.leaseMs()'

- name: reconnecting-node-not-awaited
  safeguard: >-
    A leader pauses its decisions while a node that is present may be waiting for a broker, or has
    missed the election.
  section: special-cases
  bus: kafka
  edits:
    - class: io.rulemaker.membership.leader.ReconnectPause
      find: '!term.followers().has(node)'
      replace: 'false'

- name: isolated-member-counts-votes
  safeguard: A member that cannot reach the brokers counts no votes, not even its own.
  section: special-cases
  bus: kafka
  edits:
    - class: io.rulemaker.membership.core.Quorum
      find: '!view.isIsolated() && counter.enough(present)'
      replace: 'counter.enough(present)'
