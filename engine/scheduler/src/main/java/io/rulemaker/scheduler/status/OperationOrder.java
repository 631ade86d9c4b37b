package io.rulemaker.scheduler.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.StableMergeSort;
import io.rulemaker.cib.value.TransitionKey;
import java.util.ArrayList;
import java.util.List;

/**
 * Orders history entries by age (ST-23). Call ids are compared where possible, otherwise times and
 * transition numbers. This is not a total order, so it needs a sort that tolerates inconsistent
 * comparisons.
 */
final class OperationOrder {

  private OperationOrder() {}

  /**
   * Returns a history's operations, oldest first. Operations of equal age are in reverse CIB order
   * (ST-24).
   */
  static List<OperationEntry> sorted(Element lrmResource) {
    List<Element> children = lrmResource.children();
    List<OperationEntry> entries = new ArrayList<>(children.size());
    for (int i = children.size() - 1; i >= 0; i--) {
      if (children.get(i).is("lrm_rsc_op")) {
        entries.add(OperationEntry.parse(children.get(i)));
      }
    }
    StableMergeSort.sort(entries, OperationOrder::compare);
    return entries;
  }

  static boolean newer(OperationEntry first, OperationEntry second) {
    return compare(first, second) > 0;
  }

  /** Returns a negative number if the first entry is older, and a positive one if it is newer. */
  static int compare(OperationEntry a, OperationEntry b) {
    boolean sameNode = sameNode(a, b);
    if (sameNode && a.id() != null && a.id().equals(b.id())) {
      return 0;
    }
    int x = a.callId();
    int y = b.callId();
    if (x == -1 && y == -1) {
      return 0;
    }
    if (x < 0 || y < 0) {
      return comparePending(a, b);
    }
    if (sameNode && x != y) {
      return Integer.compare(x, y);
    }
    return a.changedAt() < 0 || b.changedAt() < 0 ? 0 : Long.compare(a.changedAt(), b.changedAt());
  }

  private static boolean sameNode(OperationEntry a, OperationEntry b) {
    String nodeA = a.xml().get("on_node");
    String nodeB = b.xml().get("on_node");
    return nodeA == null ? nodeB == null : nodeA.equalsIgnoreCase(nodeB);
  }

  /**
   * Compares entries by the transitions that requested them, because a pending entry has no call id
   * yet.
   */
  private static int comparePending(OperationEntry a, OperationEntry b) {
    TransitionKey keyA = TransitionKey.fromTransitionMagic(a.xml().get("transition-magic"));
    TransitionKey keyB = TransitionKey.fromTransitionMagic(b.xml().get("transition-magic"));
    if (keyA == null || keyB == null) {
      return 0;
    }
    if (!keyA.controller().equalsIgnoreCase(keyB.controller())
        || keyA.transition() == keyB.transition()) {
      return a.callId() == -1 ? 1 : -1;
    }
    boolean newerA =
        keyA.transition() == -1
            || (keyB.transition() != -1 && keyA.transition() > keyB.transition());
    return newerA ? 1 : -1;
  }
}
