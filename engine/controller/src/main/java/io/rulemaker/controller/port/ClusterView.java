package io.rulemaker.controller.port;

import java.util.List;

/**
 * One node's view of the connected nodes. Two nodes may have different views at the same time,
 * temporarily even with the same number, so a view is a hint and not a guarantee.
 *
 * @param number increases with each view on this node
 * @param members the names of all connected nodes, including this one, oldest first
 * @param brokered whether brokers carry all messages. A node in the view may then be healthy but
 *     unable to communicate, because the brokers are unavailable to it
 * @param cutOff whether this node has lost its connection to the brokers. The other nodes may still
 *     be connected to each other, so this node counts no votes
 */
public record ClusterView(long number, List<String> members, boolean brokered, boolean cutOff) {
  public ClusterView {
    members = List.copyOf(members);
  }

  /** Creates a view for nodes that are connected directly. */
  public ClusterView(long number, List<String> members) {
    this(number, members, /* brokered= */ false, /* cutOff= */ false);
  }
}
