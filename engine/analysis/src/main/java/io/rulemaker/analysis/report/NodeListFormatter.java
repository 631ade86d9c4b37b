package io.rulemaker.analysis.report;

import io.rulemaker.scheduler.model.Node;
import java.util.List;

/** The words that describe nodes in the status (SO-6 to SO-8). */
public final class NodeListFormatter {
  private NodeListFormatter() {}

  /** The labels under which nodes without a special state are listed, in display order. */
  public enum Label {
    ONLINE("Online"),
    OFFLINE("OFFLINE"),
    REMOTE_ONLINE("RemoteOnline"),
    REMOTE_OFFLINE("RemoteOFFLINE"),
    GUEST_ONLINE("GuestOnline");

    private final String text;

    Label(String text) {
      this.text = text;
    }

    public String text() {
      return text;
    }
  }

  /** Formats names as {@code [ a b c ]}. */
  public static String bracketed(List<String> names) {
    return "[ " + String.join(" ", names) + " ]";
  }

  /** Returns {@code GuestNode}, {@code RemoteNode} or {@code Node}. */
  public static String kind(Node node) {
    if (node.isGuest()) {
      return "GuestNode";
    }
    return node.remote ? "RemoteNode" : "Node";
  }

  /** Returns whether the node is in a state that is shown on a line of its own. */
  public static boolean hasOwnLine(Node node) {
    return node.unclean()
        || node.pending()
        || (node.standbyOnFail() && node.online())
        || node.standby()
        || node.maintenance();
  }

  /** Like {@link #state(Node)}, but does not call a node online unless that is known. */
  public static String state(Node node, Uncertainty unknown) {
    return unknown.contradicts(node) ? "UNKNOWN" : state(node);
  }

  /** Returns the display text for a node's state. The first matching condition wins (SO-7). */
  public static String state(Node node) {
    if (node.unclean()) {
      return "UNCLEAN ("
          + (node.online() ? "online" : node.pending() ? "pending" : "offline")
          + ")";
    }
    if (node.pending()) {
      return "pending";
    }
    if (node.standbyOnFail() && node.online()) {
      return "standby (on-fail)";
    }
    if (node.standby()) {
      if (!node.online()) {
        return "OFFLINE (standby)";
      }
      return node.active.isEmpty() ? "standby" : "standby (with active resources)";
    }
    if (node.maintenance()) {
      return node.online() ? "maintenance" : "OFFLINE (maintenance)";
    }
    return node.online() ? "online" : "OFFLINE";
  }

  /** Returns the label under which a node is listed; null for an offline guest, which is hidden. */
  public static Label label(Node node) {
    if (node.isGuest()) {
      return node.online() ? Label.GUEST_ONLINE : null;
    }
    if (node.remote) {
      return node.online() ? Label.REMOTE_ONLINE : Label.REMOTE_OFFLINE;
    }
    return node.online() ? Label.ONLINE : Label.OFFLINE;
  }
}
