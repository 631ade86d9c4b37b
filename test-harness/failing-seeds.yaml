# The seeds of 'rulemaker try' that fail because of unresolved defects. This list must become empty.
# It covers the ranges of SimulationRunTest, and the seeds 1629001 to 1631000 of 'try faults'.
#
# The seeds are grouped by their violation, so one group can have several causes. KnownDefect
# describes the keys. A change of the protocol or the simulator changes the course of most runs:
# before you remove an entry, reproduce its defect in a scripted test, and run the ranges again.

- defect: >-
    A node that was fenced from its storage is admitted again without a reboot. The new leader has
    lost the record of the fencing, or never knew the instance.
  violation: 'a fenced instance of an earlier quorum'
  distinctive: true
  seeds:
    faults: [4, 94, 226, 246, 274, 1629032, 1629136, 1629161, 1629405, 1629832, 1629930, 1630009,
      1630012, 1630145, 1630382, 1630388, 1630400, 1630446, 1630469, 1630547, 1630620, 1630637,
      1630656, 1630666, 1630768, 1630809]
    faults --witness: [10]

- defect: >-
    The same happens without a change of leader. An executor's instance is forgotten in a re-
    election.
  violation: 'a fenced instance that it had removed itself'
  seeds:
    faults: [1630204, 1630956]

- defect: >-
    A node is unfenced while it still runs a service that was recovered elsewhere, for example after
    only its cluster service has restarted.
  violation: 'was unfenced, so'
  distinctive: true
  seeds:
    faults: [2, 289, 299, 374, 1629305, 1629704, 1630020, 1630311, 1630525, 1630581, 1630820]

- defect: >-
    A member that was fenced from its storage becomes the leader, and considers itself down.
  violation: 'c1 runs on .* instead of on 3 nodes'
  seeds:
    faults: [1629698]

- defect: >-
    Split brain. A resource is cloned after its live migration was interrupted.
  violation: 'instance p3:0 was started on'
  seeds:
    faults: [1630391]

- defect: >-
    After a maintenance and a reboot, a member that its watchdog fenced long ago blocks all starts.
  violation: 'have quorum after POWER_LOSS and REBOOT'
  distinctive: true
  seeds:
    faults: [114, 133, 291, 311, 1629002, 1629287, 1629936, 1630165, 1630230, 1630894]

- defect: >-
    A resource restarts without end, typically a clone whose agent and globally-unique changed
    together.
  violation: '_(start|stop)_0 on \S+ was repeated'
  distinctive: true
  seeds:
    faults: [1630072, 1630177, 1630342, 1630549]

- defect: >-
    A probe repeats without end, typically after the definition of an unmanaged resource has
    changed.
  violation: '_monitor_0 on \S+ was repeated'
  distinctive: true
  seeds:
    faults: [50, 54, 225, 300, 1629199, 1629644, 1629660, 1629977, 1630777]

- defect: >-
    A member whose disk is read-only cannot be evacuated, or prevents starts on its peer.
  violation: 'is in standby, but keeps|have quorum after READ_ONLY_DISK'
  distinctive: true
  seeds:
    faults: [1629474, 1629661, 1629893, 1630000, 1630022, 1630902]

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

- defect: >-
    A lost message stalls a transition until the timeout of its action, which can be minutes.
  violation: 'did not converge .* is busy'
  seeds:
    faults: [261, 1630774]

- defect: >-
    Without fencing, an incident reports an outage of a service that ran on a lost node.
  violation: 'but the service was running'
  seeds:
    faults: [1629640, 1629652]

- defect: >-
    A queued probe of an earlier term runs after an operation of a later term.
  violation: 'after an operation for term'
  seeds:
    faults: [1629336, 1630253]

- defect: >-
    Cause unknown. A member is reset again and again, and the connected members have no quorum.
  violation: 'the service on \S+ is not running'
  seeds:
    faults: [1629536]

- defect: >-
    Cause unknown. A probe begins during another operation of its resource.
  violation: 'during another operation'
  seeds:
    faults: [1629722]

- defect: >-
    Cause unknown. A member shuts down gracefully while it runs a managed resource.
  violation: 'left cleanly, but still runs'
  seeds:
    faults: [394]
