package io.rulemaker.tools.common;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Members;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Presents every member with a numeric ID, as Corosync would assign one. crmsh silently ignores
 * other members, such as those that were configured before they joined.
 */
public final class NumericIds {
  private final Map<String, String> presentedByStored = new HashMap<>();
  private final Map<String, String> storedByPresented = new HashMap<>();

  /**
   * Chooses the IDs for a live CIB: those of the generated corosync.conf, unless they are taken.
   */
  public NumericIds(Element cib) {
    Map<String, Members.MemberEntry> members = Members.of(cib).map(Members::all).orElse(Map.of());
    Set<String> taken = new HashSet<>();
    KnownNode.all(cib).forEach(node -> taken.add(node.id()));
    for (KnownNode node : KnownNode.members(cib)) {
      Members.MemberEntry member = members.get(node.name());
      if (member != null && node.id() != null && !node.id().matches("\\d+")) {
        int id = member.nodeId();
        while (!taken.add(Integer.toString(id))) {
          id++;
        }
        presentedByStored.put(node.id(), Integer.toString(id));
        storedByPresented.put(Integer.toString(id), node.id());
      }
    }
  }

  /** Returns a CIB with the numeric IDs, without modifying the argument. */
  public Element presented(Element cib) {
    return replace(cib, presentedByStored);
  }

  /** Reverts {@link #presented}, so that an edit does not change the IDs as a side effect. */
  public Element stored(Element cib) {
    return replace(cib, storedByPresented);
  }

  private static Element replace(Element cib, Map<String, String> ids) {
    if (ids.isEmpty()) {
      return cib;
    }
    Element copy = cib.copy();
    for (Element element : copy.findAll(each -> each.is("node") || each.is("node_state"))) {
      element.set("id", ids.getOrDefault(element.id(), element.id()));
    }
    return copy.set("dc-uuid", ids.getOrDefault(cib.get("dc-uuid"), cib.get("dc-uuid")));
  }
}
