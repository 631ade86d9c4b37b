# The seeds of 'rulemaker try' that fail because of unresolved defects. This list must stay empty
# in a release. KnownDefect describes the keys of an entry.
#
# A change of the protocol or the simulator changes the course of most runs: before you remove an
# entry, reproduce its defect in a scripted test, and run the ranges of SimulationRunTest again.

- defect: >-
    A node is fenced while a live migration to it runs, and migrate_to then succeeds. The instance
    may have arrived after a reboot, so the node is fenced again, even if it is still off.
  violation: 'fenced n3 again without a new failure'
  seeds:
    faults: [2199789]

- defect: >-
    A refresh erases the history of a deleted resource, and with it the relations that order its
    stop before those of its former prerequisites.
  violation: '(stop|demote) of \w+ was called while \w+ was active'
  seeds:
    faults --plans: [2201137, 2205152, 2205609, 2205791, 2206289]

- defect: >-
    A broken device that needs its whole timeout is called without a pause, so the leader is never
    idle. The remedy drill waits for that.
  violation: 'the remedy drill on n3 expected a warning'
  seeds:
    faults: [2194054]

- defect: A node exceeds its capacity while a rejoined node is probed. The cause is not known.
  violation: 'needs \d+ of \d+ CPUs'
  seeds:
    faults --plans: [2205799]

- defect: >-
    With too little capacity for all resources, the dry run of a deletion starts another resource
    than the cluster does. The cause is not known.
  violation: 'the dry run differs'
  seeds:
    faults --plans: [2206005]
