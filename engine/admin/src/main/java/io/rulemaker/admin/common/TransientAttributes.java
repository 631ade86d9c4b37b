package io.rulemaker.admin.common;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.NameValueBlocks;
import java.util.Map;

/** Reads transient node attributes, which last until the node leaves the cluster. */
public final class TransientAttributes {
  private TransientAttributes() {}

  /** Returns all transient attributes of a node, by name. */
  public static Map<String, String> of(Element cib, String node) {
    Element status = cib.child("status");
    if (status != null) {
      for (Element state : status.children("node_state")) {
        Element attributes = state.child("transient_attributes");
        if (node.equals(state.get("uname")) && attributes != null) {
          return NameValueBlocks.all(attributes, "instance_attributes");
        }
      }
    }
    return Map.of();
  }
}
