package io.rulemaker.transport;

import io.rulemaker.cib.Limit;
import io.rulemaker.controller.port.ClusterLink;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.controller.port.NearMiss;
import io.rulemaker.controller.port.PeerLink;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Carries bytes between members and reports which members are connected. Camel has no component
 * that does both, so {@link MemberEndpoint} wraps it as an endpoint.
 */
public interface MemberChannel extends AutoCloseable {
  /** The maximum size of a member's message. */
  int MAX_MESSAGE_BYTES = Limit.MESSAGE.max();

  /** The maximum size of an executor's message. */
  int MAX_EXECUTOR_MESSAGE_BYTES = ExecutorThrottle.MAX_BYTES;

  /** An event that the channel reports to its owner. */
  sealed interface Arrival {
    record Bytes(String sender, byte[] body) implements Arrival {}

    record View(ClusterView view) implements Arrival {}

    /** The bus rejected this leader's message, so this member is no longer the leader. */
    record Outranked(String why) implements Arrival {}

    /** A member reported that this node was removed from the cluster. */
    record Removed() implements Arrival {}

    /** A second live instance of a node, possibly this one, was refused. */
    record Duplicate(String node, String origin) implements Arrival {}

    /** This instance was refused, because another live instance of its node is connected. */
    record Refused() implements Arrival {}

    /** A node was heard again after a silence that nearly made it lost. */
    record NearlyLost(NearMiss miss) implements Arrival {}

    /** The state of the links to the connected members changed. */
    record Links(List<PeerLink> links) implements Arrival {
      public Links {
        links = List.copyOf(links);
      }
    }
  }

  /**
   * Joins the cluster.
   *
   * @param arrivalListener receives the channel's events on any thread, in order for each sender;
   *     must not block
   * @throws LinkException if the settings are unusable
   */
  void open(Consumer<Arrival> arrivalListener) throws LinkException;

  /**
   * Sends bytes to a connected member or, if {@code member} is null, to all members including this
   * one.
   */
  void send(String member, byte[] body);

  /** Replaces the list of members; see {@link ClusterLink#know}. */
  default void know(Map<String, List<String>> members) {}

  /** Changes the timeout of the failure detector; see {@link ClusterLink#setLossDetection}. */
  default void setLossDetection(int ms) {}

  /** Sets whether this member is the leader; see {@link ClusterLink#lead}. */
  default void lead(boolean leads) {}

  /** Returns whether {@link #lead} affects how later messages are sent. */
  default boolean fencesLeaders() {
    return false;
  }

  /** Runs an action once this member's leadership is confirmed; see {@link ClusterLink#confirm}. */
  default void confirm(Runnable action) {
    action.run();
  }

  /** Leaves the cluster. The other members see the departure immediately. */
  @Override
  void close();
}
