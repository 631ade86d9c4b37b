package io.rulemaker.rules.fact;

/**
 * The most recent recorded start of a resource, even if the resource is now stopped or its node was
 * fenced.
 *
 * @param resource the primitive or clone instance; in an implied fact, the group, clone, bundle or
 *     cloned resource, with the most recent start of any of its parts
 * @param node the node on which it started
 * @param seconds the time since the start
 * @param implied whether the fact summarizes the facts about members or instances
 */
public record LastStart(String resource, String node, long seconds, boolean implied) {
  /** Creates the fact for a primitive. */
  public LastStart(String resource, String node, long seconds) {
    this(resource, node, seconds, false);
  }
}
