package io.rulemaker.rules.order;

/**
 * The attributes of an ordering constraint or of one of its resource sets.
 *
 * @param kind the attribute {@code kind} as written; null if absent
 * @param scoreIsZero whether a {@code score} is set and evaluates to 0
 * @param symmetrical the attribute {@code symmetrical}: {@code true}, {@code false} (any value that
 *     is not true), or {@code unset}
 */
public record OrderSetting(String kind, boolean scoreIsZero, String symmetrical) {}
