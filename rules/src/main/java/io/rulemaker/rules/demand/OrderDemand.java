package io.rulemaker.rules.demand;

/**
 * Orders one action before another, and the inverse actions in reverse. An ordering between a start
 * and a stop ("start A before stopping B") has no reverse ordering.
 *
 * @param first the resource that acts first
 * @param firstAction {@code start}, {@code stop}, {@code promote} or {@code demote}
 * @param then the resource that acts second
 * @param thenAction the action of the second resource
 * @param kind {@code Mandatory}, {@code Optional} or {@code Serialize}
 */
public record OrderDemand(
    String first, String firstAction, String then, String thenAction, String kind) {

  /**
   * Creates a mandatory ordering: the second resource starts after the first and stops before it.
   */
  public OrderDemand(String first, String then) {
    this(first, "start", then, "start", "Mandatory");
  }

  /** Orders other actions than the starts, such as {@code "promote"} before {@code "start"}. */
  public OrderDemand withActions(String firstAction, String thenAction) {
    return new OrderDemand(first, firstAction, then, thenAction, kind);
  }

  /** Makes the ordering {@code "Optional"} or {@code "Serialize"} instead of mandatory. */
  public OrderDemand withKind(String kind) {
    return new OrderDemand(first, firstAction, then, thenAction, kind);
  }
}
