# The seeds of 'rulemaker try' that fail because of unresolved defects. This list must stay empty
# in a release. KnownDefect describes the keys of an entry.
#
# A change of the protocol or the simulator changes the course of most runs: before you remove an
# entry, reproduce its defect in a scripted test, and run the ranges of SimulationRunTest again.

[]
