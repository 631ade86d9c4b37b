package io.rulemaker.controller.port;

import org.jspecify.annotations.Nullable;

/**
 * The state of one network link to another member. Links are reported for members that are
 * disconnected or have several links.
 *
 * @param node the other member
 * @param number the zero-based index of the address, in configured order
 * @param address the address as {@code host:port}
 * @param up whether traffic from the member is received on this link
 * @param sinceMs when the link entered this state, in ms since the Unix epoch
 * @param obstacle why the member is not connected at all; null if it is connected
 */
public record PeerLink(
    String node, int number, String address, boolean up, long sinceMs, @Nullable String obstacle) {

  /** The name used for the witness, which is not a member. */
  public static final String WITNESS = "witness";

  /** The name used for the Kafka brokers, whose link is reported only while it is unusable. */
  public static final String BROKERS = "the Kafka brokers";

  /** Creates a link to a connected member. */
  public PeerLink(String node, int number, String address, boolean up, long sinceMs) {
    this(node, number, address, up, sinceMs, null);
  }

  /** Returns a copy that marks the member as disconnected for the given reason. */
  public PeerLink awaited(String why) {
    return new PeerLink(node, number, address, false, sinceMs, why);
  }

  /** Returns whether the member is disconnected on all links. */
  public boolean awaited() {
    return obstacle != null;
  }

  /** Returns whether this link is down while the member is connected over another link. */
  public boolean down() {
    return !up && !awaited();
  }
}
