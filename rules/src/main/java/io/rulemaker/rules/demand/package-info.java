/**
 * Conclusions that a custom policy may draw beyond placement: failure reactions and limits,
 * capacity, orderings, fencing, and quorum. The placement conclusions are {@link
 * io.rulemaker.rules.place.LocationScore}, {@link io.rulemaker.rules.place.NodeBan}, {@link
 * io.rulemaker.rules.place.Stickiness} and {@link io.rulemaker.rules.place.ColocationPreference}.
 */
package io.rulemaker.rules.demand;
