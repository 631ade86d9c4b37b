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
    A broken device that needs its whole timeout is called without a pause, so the leader is never
    idle. The remedy drill waits for that.
  violation: 'the remedy drill on n3 expected a warning'
  seeds:
    faults: [2194054]
    faults --no-power-queries --fence-speed slow: [2214532]

- defect: >-
    With two_node and no-quorum-policy=suicide, the brokers return while both members wait for a
    slow device to fence them. Each leads alone, and one fences an executor that follows the other.
  violation: 'x2 was fenced although only the brokers had failed'
  seeds:
    faults --executors: [2214071]

- defect: >-
    Without fencing, a member that regains quorum alone reports an outage of a service that still
    runs on the lost node, and does not name that node.
  violation: 'n2 reports Interruption.service=p1, from=, .* but the service was running'
  seeds:
    faults: [395]

- defect: >-
    A resource that must restart after the start of its prerequisite migrates instead. It still
    must restart afterwards, but no decision follows until the next event.
  violation: 'is idle, but its CIB requires .Restart +p2 .* due to earlier c1 start'
  seeds:
    faults: [2214639]
