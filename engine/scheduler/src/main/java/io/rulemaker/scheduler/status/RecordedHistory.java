package io.rulemaker.scheduler.status;

import io.rulemaker.cib.Element;
import java.util.List;

/**
 * The recorded history of one resource on one node ({@code <lrm_resource>}), without
 * interpretation. It is derived from the element alone, so it stays valid across scheduler runs
 * until the element changes.
 */
final class RecordedHistory {
  final Element xml;
  final String id;
  private List<OperationEntry> operations;

  RecordedHistory(Element xml) {
    this.xml = xml;
    this.id = xml.id();
  }

  /**
   * Returns the operations, oldest first (ST-23, ST-24). The list is parsed on first use and must
   * not be modified.
   */
  List<OperationEntry> operations() {
    if (operations == null) {
      operations = OperationOrder.sorted(xml);
    }
    return operations;
  }

  /** Returns whether any operation is recorded, without parsing the operations. */
  boolean hasOperations() {
    return operations == null ? xml.child("lrm_rsc_op") != null : !operations.isEmpty();
  }
}
