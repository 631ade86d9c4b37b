package io.rulemaker.rules.fence;

/** Concludes that fencing is delayed by {@code priority-fencing-delay}. */
public record DelayFencing() {}
