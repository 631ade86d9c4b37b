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
    With two_node and storage fencing, a fenced member keeps leading, and admits an executor that
    its peer has fenced.
  violation: 'a fenced instance of an earlier quorum'
  seeds:
    faults: [1644319]

- defect: >-
    Cause unknown. A leader admits an instance whose fencing it has reported as successful.
  violation: 'a fenced instance that it had removed itself'
  seeds:
    faults: [266]

- defect: >-
    Cause unknown. On Kafka, the removal of a member does not complete after steps of the broker's
    clock.
  violation: 'a membership change did not complete'
  seeds:
    faults: [1644199]

- defect: >-
    Cause unknown. An incident report omits an outage.
  violation: 'reports no outage'
  seeds:
    faults: [1644584]

- defect: >-
    The simulation reads the configuration of an empty disk.
  violation: 'SimulatedDisk.durable'
  seeds:
    faults: [1644732]

- defect: >-
    Cause unknown. A leader without quorum fences a node outside its partition.
  violation: 'dispatched the fencing of'
  seeds:
    faults: [1644945]

- defect: >-
    Cause unknown. Services do not start after a reboot beside a member with a read-only disk.
  violation: 'have quorum after READ_ONLY_DISK'
  seeds:
    faults: [1645001]

- defect: >-
    Cause unknown. A member of a pair with a witness is not evacuated in the degraded drill.
  violation: 'is in standby, but keeps'
  seeds:
    faults --witness: [25]
