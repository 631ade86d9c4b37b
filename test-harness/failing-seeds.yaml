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
