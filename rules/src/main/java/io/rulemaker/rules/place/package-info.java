/**
 * Facts and conclusions of placement: the configuration and observed state that affect where
 * resources run, and the preferences derived from them. Resources and nodes are identified by name.
 * Custom policies may match {@link io.rulemaker.rules.place.LocationConstraint} and {@link
 * io.rulemaker.rules.place.ColocationConstraint}, and match and conclude {@link
 * io.rulemaker.rules.place.LocationScore}, {@link io.rulemaker.rules.place.NodeBan}, {@link
 * io.rulemaker.rules.place.Stickiness} and {@link io.rulemaker.rules.place.ColocationPreference}.
 */
package io.rulemaker.rules.place;
