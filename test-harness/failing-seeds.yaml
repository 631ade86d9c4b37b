# The seeds of 'rulemaker try' that fail because of unresolved defects. This list must become empty.
# It covers the ranges of SimulationRunTest, and the seeds 1629001 to 1631000 of 'try faults'.
#
# The seeds are grouped by their violation, so one group can have several causes. KnownDefect
# describes the keys. A change of the protocol or the simulator changes the course of most runs:
# before you remove an entry, reproduce its defect in a scripted test, and run the ranges again.

- defect: >-
    On Kafka, a step back of the broker's clock stops services or gets a node fenced.
  violation: 'because of a step of the broker''s clock'
  distinctive: true
  seeds:
    faults: [1629142, 1629252, 1629409, 1629815, 1630782]

- defect: >-
    On Kafka, a second host with a member's identity displaces the original.
  violation: 'because of a second host'
  distinctive: true
  seeds:
    faults: [251, 379, 1629010, 1629096, 1629109, 1629154, 1629451, 1629478, 1629494, 1630069,
      1630105]
