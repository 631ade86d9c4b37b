package io.rulemaker.controller.port;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The authenticated, encrypted transport to the other nodes. It delivers membership views and
 * messages. Messages may be lost, and nodes may see different views. Messages from one sender
 * arrive in order, except that their traffic class may let small ones overtake large ones.
 */
public interface ClusterLink extends AutoCloseable {

  /** Receives views and messages, in order and on a single thread. */
  interface Listener {
    /** Called with each new view. The first view arrives shortly after {@link #open}. */
    void viewed(ClusterView view);

    /** Called for each received message, including this member's own broadcasts. */
    void received(String sender, Message message);

    /**
     * Returns whether a node is an executor, whose messages are throttled. Called on any thread.
     */
    default boolean isExecutor(String node) {
      return false;
    }

    /** Called when the bus rejects this leader's messages because it is no longer the leader. */
    default void outranked(String why) {}

    /** Called when a member rejects this node because it was removed from the cluster. */
    default void removed() {}

    /**
     * Called when a second live instance of a node, possibly of this one, was refused.
     *
     * @param origin where that instance runs, as far as the bus knows
     */
    default void duplicated(String node, String origin) {}

    /** Called when this instance must exit, because another one has its identity. */
    default void refused() {}

    /** Reports the state of the network links to the other members; see {@link PeerLink}. */
    default void linked(List<PeerLink> links) {}

    /** Called once when a node is heard again after a silence that nearly made it lost. */
    default void nearlyLost(NearMiss miss) {}
  }

  /**
   * Connects to the other nodes.
   *
   * @throws LinkException on a permanent failure, such as an address in use or an unreadable key
   */
  void open(Listener listener) throws LinkException;

  /**
   * Sends a message to one node, which may be this one. The message is dropped if the node is not
   * connected. Never blocks for long. A large message is encoded later, so it must not be modified.
   */
  void send(String member, Message message);

  /** Sends a control message to all nodes in the view, including this one. */
  void broadcast(Message message);

  /**
   * Sets the members that this node connects to and accepts messages from. Does not block.
   *
   * @param members the addresses by member name, one {@code host:port} per link
   */
  default void know(Map<String, List<String>> members) {}

  /** Sets how long an unresponsive node stays in the view, in ms. Does not block. */
  default void setLossDetection(int ms) {}

  /** Sets whether this member is the leader, so that the bus can reject earlier leaders. */
  default void lead(boolean leads) {}

  /**
   * Runs a local action only after the bus confirms that this member is still the leader. A bus
   * that does not support such confirmation runs the action immediately.
   *
   * @param act may be called on any thread, in submission order; must not block
   */
  default void confirm(Runnable act) {
    act.run();
  }

  /** Returns the load of the message queues. Thread-safe. */
  List<QueueStatistics> queues();

  /** Disconnects gracefully, so that the other nodes immediately get a view without this node. */
  @Override
  void close();

  /** A transport failure. The message is a single line for the operator. */
  final class LinkException extends Exception {
    private static final long serialVersionUID = 1L;

    private boolean temporary;

    public LinkException(String message, @Nullable Throwable cause) {
      super(message, cause);
    }

    /** Creates a failure that can end without a change to the node's configuration. */
    public static LinkException temporary(String message, @Nullable Throwable cause) {
      LinkException failure = new LinkException(message, cause);
      failure.temporary = true;
      return failure;
    }

    public boolean isTemporary() {
      return temporary;
    }
  }
}
