package io.rulemaker.cli.live;

import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.model.Cluster;
import io.rulemaker.engine.model.Node;
import io.rulemaker.fencing.sbd.SbdProblems;
import java.util.Map;
import java.util.TreeMap;

/** When it was last seen that a device can switch a node: by a check, or by a fencing. */
public final class FenceProofs {
  /** The transient attribute of a node that keeps when a device last answered for it. */
  static final String ATTRIBUTE = "fence-proof";

  private FenceProofs() {}

  /**
   * The last proof for each node that is to be fenced by devices, in epoch seconds; 0 if there is
   * none. Empty without fencing.
   */
  public static Map<String, Long> of(Reply.State state, Cluster cluster) {
    Map<String, Long> proofs = new TreeMap<>();
    if (cluster.options().fencingEnabled && cluster.fencingAvailable()) {
      for (Node node : cluster.nodes) {
        if (!node.isGuest()) {
          String checked = TransientAttributes.of(state.cib(), node.name).get(ATTRIBUTE);
          boolean known = checked != null && checked.matches("\\d{1,12}");
          proofs.put(node.name, known ? Long.parseLong(checked) : 0);
        }
      }
    }
    for (Reply.Fencing fencing : state.fencings()) {
      if (fencing.outcome().equals("done") && !fencing.action().equals("on")) {
        proofs.computeIfPresent(
            fencing.target(), (node, at) -> Math.max(at, fencing.atMs() / 1000));
      }
    }
    // Whatever worked earlier is no evidence while the node cannot be fenced.
    SbdProblems.byNode(state.cib(), cluster).keySet().forEach(node -> proofs.replace(node, 0L));
    return proofs;
  }

  /** How old a proof is, in words. */
  static String age(long provenAt, long now) {
    long minutes = Math.max(0, now - provenAt) / 60;
    if (provenAt == 0) {
      return "never";
    }
    return minutes < 120
        ? minutes + " min ago"
        : minutes < 2880 ? minutes / 60 + " h ago" : minutes / 1440 + " days ago";
  }
}
