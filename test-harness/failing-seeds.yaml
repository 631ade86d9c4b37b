# The seeds of 'rulemaker try' that fail because of unresolved defects. This list must become empty.
# It covers the ranges of SimulationRunTest, and a sample of other seeds of 'try faults'.
#
# The seeds are grouped by their violation, so one group can have several causes. KnownDefect
# describes the keys. A change of the protocol or the simulator changes the course of most runs:
# before you remove an entry, reproduce its defect in a scripted test, and run the ranges again.

- defect: >-
    On Kafka, a step back of the broker's clock stops services or gets a node fenced.
  violation: 'because of a step of the broker''s clock'
  distinctive: true
  seeds:
    faults: [274, 1644211]

- defect: >-
    On Kafka, a second host with a member's identity displaces the original.
  violation: 'because of a second host'
  distinctive: true
  seeds:
    faults: [251, 379, 1644829]

- defect: >-
    On Kafka, nodes stay disconnected after several steps of the broker's clock.
  violation: 'a membership change did not complete|receives no state from the leader'
  seeds:
    faults: [1644199, 1651871]

- defect: >-
    Cause unknown. On Kafka, a member that was isolated while it was added stays out of the view.
  violation: 'n2 sees'
  seeds:
    faults: [1648439]

- defect: >-
    With two_node and slow disks, a candidate wins before its peer has voted, and campaigns again
    because that peer has a newer configuration. This repeats without end.
  violation: 'a membership change did not complete'
  seeds:
    faults: [1649956]

- defect: >-
    Cause unknown. An incident report omits an outage, or reports one that did not occur.
  violation: 'reports (no outage|Interruption)'
  seeds:
    faults: [1647751, 1651743]

- defect: >-
    Without fencing, a frozen partition restarts a resource that the quorum has also started.
  violation: 'dispatched p2_start_0'
  seeds:
    faults: [1649176]

- defect: >-
    Cause unknown. An idle leader has pending actions after the migration of a clone instance.
  violation: 'is idle, but its CIB requires'
  seeds:
    faults: [1650054]

- defect: >-
    Cause unknown. With storage fencing and no-quorum-policy=freeze, a resource stays stopped.
  violation: 'p1 runs on'
  seeds:
    faults: [123]
