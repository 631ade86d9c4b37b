package io.rulemaker.transport;

import io.rulemaker.engine.port.ClusterLink;
import io.rulemaker.engine.port.ClusterLink.LinkException;
import io.rulemaker.engine.port.ClusterView;
import io.rulemaker.engine.port.PeerLink;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Carries bytes between members and reports which of them are in touch. It is the part of a bus for
 * which Camel has no component; {@link MemberComponent} makes it one.
 */
public interface MemberChannel extends AutoCloseable {

  /** What the channel reports to its owner. */
  sealed interface Arrival {
    /** A message. */
    record Bytes(String sender, byte[] body) implements Arrival {}

    /** The members in touch changed. */
    record View(ClusterView view) implements Arrival {}

    /** The bus refused what this member sent as leader: it no longer leads. */
    record Outranked(String why) implements Arrival {}

    /** The state of the links to the members in touch changed. */
    record Links(List<PeerLink> links) implements Arrival {
      public Links {
        links = List.copyOf(links);
      }
    }
  }

  /**
   * Joins the cluster.
   *
   * @param arrivals takes what the channel reports, from any thread, in order for each sender; must
   *     not block
   * @throws LinkException if the settings can never work
   */
  void open(Consumer<Arrival> arrivals) throws LinkException;

  /**
   * Sends bytes. They are dropped if the receiver is not in touch.
   *
   * @param member the receiver; null for all members in touch, this one included
   */
  void send(String member, byte[] body);

  /** Replaces the list of members; see {@link ClusterLink#know}. */
  default void know(Map<String, List<String>> members) {}

  /** Changes the timeout of the failure detector; see {@link ClusterLink#setFailureTimeout}. */
  default void setFailureTimeout(int ms) {}

  /** Says whether this member leads from now on; see {@link ClusterLink#lead}. */
  default void lead(boolean leads) {}

  /** Runs an action once it is sure that this member leads; see {@link ClusterLink#confirm}. */
  default void confirm(Runnable act) {
    act.run();
  }

  /** Leaves the cluster: the other members see that at once. */
  @Override
  void close();
}
