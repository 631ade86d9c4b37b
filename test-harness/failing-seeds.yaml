# The seeds of 'rulemaker try' that fail because of unresolved defects. This list must stay empty
# in a release. KnownDefect describes the keys of an entry.
#
# A change of the protocol or the simulator changes the course of most runs: before you remove an
# entry, reproduce its defect in a scripted test, and run the ranges of SimulationRunTest again.

- defect: >-
    A node is fenced while a live migration to it runs, and migrate_to then succeeds. The instance
    may have arrived after a reboot, so the node is fenced again, even if it is still off.
  violation: 'fenced n[13] again without a new failure'
  seeds:
    faults: [2199789, 2215499]
