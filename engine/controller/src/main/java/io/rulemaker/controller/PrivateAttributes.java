package io.rulemaker.controller;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.status.StatusDocument;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads private node attributes, which are replicated with the status but never affect placement.
 */
public final class PrivateAttributes {
  private PrivateAttributes() {}

  /** Returns the values of one attribute by node name; nodes without it are left out. */
  public static Map<String, String> byNode(Element cib, String name) {
    Map<String, String> values = new TreeMap<>();
    Element status = cib.child("status");
    if (status != null) {
      for (Element state : status.children("node_state")) {
        String value =
            StatusDocument.transientAttribute(state, StatusDocument.attributeBlockName(true), name);
        if (value != null && state.get("uname") != null) {
          values.put(state.get("uname"), value);
        }
      }
    }
    return values;
  }
}
