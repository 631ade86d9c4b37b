package io.rulemaker.controller;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.status.NodeState;
import java.util.Map;
import java.util.TreeMap;

/** Reads private node attributes, which are replicated but never affect placement. */
public final class PrivateAttributes {
  private PrivateAttributes() {}

  /** Returns the values of one attribute by node name; nodes without it are left out. */
  public static Map<String, String> byNode(Element cib, String name) {
    Map<String, String> values = new TreeMap<>();
    for (NodeState state : NodeState.all(cib)) {
      String value = state.attribute(name, /* forAgents= */ true);
      if (value != null && !state.name().isEmpty()) {
        values.put(state.name(), value);
      }
    }
    return values;
  }
}
