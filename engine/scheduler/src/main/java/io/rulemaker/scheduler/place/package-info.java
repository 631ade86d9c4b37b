/**
 * Resource placement: constraints, scores, assignment and promotion (chapters 03, 04, 05 §4-5).
 *
 * <pre>
 * Constraints ── facts ─► policies ─► ConclusionApplier ─► locations, colocations     (phase 8)
 * NodeCriteria ─ facts ─► policies ─► tables: locks, stickiness, bans       (phase 9)
 * ImplicitColocations: colocations and bans implied by the structure        (phase 10)
 * Assignment ─► AssignmentRun ─► Primitive-, Group-, Clone-, BundleAssignment   (phase 12)
 *                 ├ ColocationLists, PreferenceMerge: preferences of dependents
 *                 ├ ColocationEffects, InstanceColocation: effects of the primary's placement
 *                 ├ NodeChoice, NodeOrder, CapacityBans: node selection
 *                 └ InstancePlacement, InstanceOrder, RoleSelection: instances and roles
 * </pre>
 *
 * A resource's score table ({@link io.rulemaker.scheduler.model.NodeTable}) is mutable state.
 * Merges and tentative assignments replace it with a copy; everything else modifies it in place.
 * The reason for each change is reported to {@link io.rulemaker.scheduler.model.PlacementRecorder}.
 */
package io.rulemaker.scheduler.place;
