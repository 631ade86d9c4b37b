package io.rulemaker.rules.act;

/**
 * A resource that is active on more nodes than it should be (specification AC-14 step 5).
 *
 * @param policy the meta-attribute {@code multiple-active}, one of {@code stop_start stop_only
 *     block stop_unexpected}
 */
public record ActiveTwice(String policy) {}
