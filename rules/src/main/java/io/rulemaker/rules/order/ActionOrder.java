package io.rulemaker.rules.order;

/**
 * Orders two actions of the resources that a fact describes. Conclusions for the same two actions
 * combine their effects.
 *
 * @param firstAction the action that runs first: {@code start}, {@code stop}, {@code promote} or
 *     {@code demote}
 * @param thenAction the action that runs second
 * @param effect what else the ordering implies
 * @param reversed false if the first action belongs to the earlier resource: the previous group
 *     member, the lower clone instance, or the {@code first} resource of a constraint
 */
public record ActionOrder(
    String firstAction, String thenAction, OrderEffect effect, boolean reversed) {
  /** Orders an action of the earlier resource before an action of the later one. */
  public ActionOrder(String firstAction, String thenAction, OrderEffect effect) {
    this(firstAction, thenAction, effect, false);
  }

  /** Lets the later resource act first, as is usual for stops and demotions. */
  public ActionOrder withReversedResources() {
    return new ActionOrder(firstAction, thenAction, effect, true);
  }
}
