package io.rulemaker.node.tools;

import io.rulemaker.cib.Element;

/**
 * Rewrites the membership timestamps of node states as {@code in_ccm="true"} and {@code
 * crmd="online"}, or their opposites. Scripts that parse the output of {@code cibadmin}, such as
 * the fence handlers of DRBD, often understand only these words.
 */
final class MembershipAttributeRewriter {
  private MembershipAttributeRewriter() {}

  /** Returns a rewritten copy of a CIB. */
  static Element in(Element cib) {
    Element copy = cib.copy();
    for (Element state : copy.getOrCreateChild("status").children("node_state")) {
      rewrite(state, "in_ccm", "true", "false");
      rewrite(state, "crmd", "online", "offline");
    }
    return copy;
  }

  private static void rewrite(Element state, String attribute, String up, String down) {
    String since = state.get(attribute, "");
    if (since.matches("\\d+")) {
      state.set(attribute, since.equals("0") ? down : up);
    }
  }
}
