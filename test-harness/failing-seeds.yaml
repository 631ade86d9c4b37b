# The seeds of 'rulemaker try' that fail because of unresolved defects. This list must stay empty
# in a release. KnownDefect describes the keys of an entry.
#
# A change of the protocol or the simulator changes the course of most runs: before you remove an
# entry, reproduce its defect in a scripted test, and run the ranges of SimulationRunTest again.

- defect: >-
    A storage fencing takes effect although it times out, or its result is lost or late. If the
    node keeps running a resource, it is never unfenced again, and the status does not report that.
  violation: 'runs on \[\] instead of on 1 nodes'
  seeds:
    faults: [1701417, 1701827, 1702008, 1702341, 1702688]

- defect: >-
    Cause unknown. With stop-orphan-resources=false, a node shuts down without stopping a clone
    instance after the clone was restructured. Its record lists the instance.
  violation: 'left cleanly, but still runs'
  seeds:
    faults --bus kafka: [1731041]

- defect: >-
    The status omits a running service: after a refresh, while the leader reports that it is idle
    although it still probes a holder; and at startup with startup-fencing=false.
  violation: 'status omits'
  seeds:
    faults: [1701259]
    faults --bus kafka: [1731197]

- defect: >-
    Cause unknown. An incident report omits an outage, or reports one that did not occur. The runs
    have two_node or no fencing.
  violation: 'reports (no outage|Interruption)'
  seeds:
    faults: [1700861, 1701250, 1702124]

- defect: >-
    Without fencing, the isolated source of a live migration restarts the resource under
    no-quorum-policy=freeze, although it has already arrived on the target.
  violation: 'dispatched p2_start_0 on n2 without quorum'
  seeds:
    faults: [1701969]
