package io.rulemaker.controller.port;

import org.jspecify.annotations.Nullable;

/**
 * The state of one network link to another member. Links are reported for members that are
 * disconnected, have several links, or are behind a path that drops large packets or UDP.
 *
 * @param node the other member
 * @param number the zero-based index of the address, in configured order
 * @param address the address as {@code host:port}
 * @param up whether traffic from the member is received on this link
 * @param sinceMs when the link entered this state, in ms since the Unix epoch
 * @param obstacle why the member is not connected at all; null if it is connected
 * @param pathMtu the largest IP packet that reaches the member, in bytes, if larger ones are
 *     silently dropped; otherwise 0
 * @param udpBlocked whether the member answers over TCP, but not over UDP
 */
public record PeerLink(
    String node,
    int number,
    String address,
    boolean up,
    long sinceMs,
    @Nullable String obstacle,
    int pathMtu,
    boolean udpBlocked) {

  /** The name used for the witness, which is not a member. */
  public static final String WITNESS = "witness";

  /** The name used for the Kafka brokers, whose link is reported only while it is unusable. */
  public static final String BROKERS = "the Kafka brokers";

  /** The beginning of the obstacle of a link that is {@link #rejected}. */
  public static final String REJECTED = "authentication failed: ";

  /** Creates a link to a connected member. */
  public PeerLink(String node, int number, String address, boolean up, long sinceMs) {
    this(node, number, address, up, sinceMs, null);
  }

  /** Creates a link that is not impaired. */
  public PeerLink(
      String node,
      int number,
      String address,
      boolean up,
      long sinceMs,
      @Nullable String obstacle) {
    this(node, number, address, up, sinceMs, obstacle, 0, false);
  }

  /** Returns a copy with another path MTU. */
  public PeerLink withPathMtu(int bytes) {
    return new PeerLink(node, number, address, up, sinceMs, obstacle, bytes, udpBlocked);
  }

  public PeerLink withUdpBlocked(boolean blocked) {
    return new PeerLink(node, number, address, up, sinceMs, obstacle, pathMtu, blocked);
  }

  /** Returns whether the path drops some kind of packet. */
  public boolean impaired() {
    return dropsLargePackets() || udpBlocked;
  }

  /** Returns whether the path is an MTU black hole. */
  public boolean dropsLargePackets() {
    return pathMtu > 0;
  }

  /** Returns a copy that marks the member as disconnected for the given reason. */
  public PeerLink awaited(String why) {
    return new PeerLink(node, number, address, false, sinceMs, why);
  }

  /** Returns whether the member is disconnected on all links. */
  public boolean awaited() {
    return obstacle != null;
  }

  /** Returns whether a service responds at the address, but a key prevents the connection. */
  public boolean rejected() {
    return obstacle != null && obstacle.startsWith(REJECTED);
  }

  /** Returns whether this link is down while the member is connected over another link. */
  public boolean down() {
    return !up && !awaited();
  }
}
