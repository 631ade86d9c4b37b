package io.rulemaker.engine.port;

import java.util.List;
import java.util.Map;

/**
 * The link to the other nodes: views and messages. It authenticates and encrypts. Messages of one
 * sender arrive in order; some may be lost, and nodes may see different views.
 */
public interface ClusterLink extends AutoCloseable {

  /** Takes views and messages, in order, on one thread. */
  interface Listener {
    /** Takes a new view. The first one comes soon after {@link #open}. */
    void viewed(ClusterView view);

    /** A message arrived; this member's own broadcasts arrive too. */
    void received(String sender, Message message);

    /** The bus refuses messages of this leader, because another member leads, or none does. */
    default void outranked(String why) {}

    /** The links to the members in touch, where members have several addresses each. */
    default void linked(List<PeerLink> links) {}
  }

  /**
   * Joins the other nodes.
   *
   * @throws LinkException if this can never work: address in use, unreadable key …
   */
  void open(Listener listener) throws LinkException;

  /** Sends to one node, itself included; dropped if it is not in touch. Never blocks long. */
  void send(String member, Message message);

  /** Sends to all nodes of the view, this one included. */
  void broadcast(Message message);

  /**
   * Sets the members, to which the link connects, and whose messages it takes. Does not block.
   *
   * @param members the addresses of each, {@code host:port} for each link, by name
   */
  default void know(Map<String, List<String>> members) {}

  /** Sets how long a node may be silent before it leaves the view, in ms. Does not block. */
  default void setFailureTimeout(int ms) {}

  /** Sets whether this member leads. Some buses refuse an earlier leader from then on. */
  default void lead(boolean leads) {}

  /**
   * Runs an order of this leader on its own node, as soon as the bus has confirmed that it still
   * leads; never if it does not. A bus that cannot tell runs it at once.
   *
   * @param act called on any thread, in the order of calls; does not block
   */
  default void confirm(Runnable act) {
    act.run();
  }

  /** Leaves in order: the other nodes get a view without this one at once. */
  @Override
  void close();

  /** The link failed. The message is one line for the operator. */
  final class LinkException extends Exception {
    private static final long serialVersionUID = 1L;

    public LinkException(String message, Throwable cause) {
      super(message, cause);
    }
  }
}
