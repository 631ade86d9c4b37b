package io.rulemaker.controller;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.status.StatusDocument;
import java.util.Map;
import java.util.TreeMap;

/** Reads private node attributes, which are replicated but never affect placement. */
public final class PrivateAttributes {
  private PrivateAttributes() {}

  /** Returns the values of one attribute by node name; nodes without it are left out. */
  public static Map<String, String> byNode(Element cib, String name) {
    Map<String, String> values = new TreeMap<>();
    String block = StatusDocument.attributeBlockName(true);
    if (cib.child("status") != null) {
      for (Element state : StatusDocument.statesOf(cib)) {
        String value = StatusDocument.transientAttribute(state, block, name);
        if (value != null && state.get("uname") != null) {
          values.put(state.get("uname"), value);
        }
      }
    }
    return values;
  }
}
