package io.rulemaker.membership.executor;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.StopOrder;
import io.rulemaker.controller.port.MemberDocument;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an executor stores besides the term, because it needs it after a restart without a leader.
 *
 * @param storageFencing whether the cluster unfences nodes
 * @param noQuorumPolicy null if no leader has sent it
 * @param unprotected the primitives that stop without a leader although the policy is to freeze
 */
record ExecutorRecord(
    boolean storageFencing,
    StopOrder stopOrder,
    @Nullable String noQuorumPolicy,
    List<String> unprotected) {
  private static final String POLICY = "no-quorum-policy";
  private static final String UNPROTECTED = "unprotected";
  private static final String STORAGE_FENCING = "storage-fencing";
  private static final String STOP = "stop";
  private static final String DEMOTE = "demote";

  /** Reads an executor's stored document, which is null before the first start. */
  static ExecutorRecord of(@Nullable MemberDocument document) {
    Element stored = document == null ? null : document.cib();
    if (stored == null) {
      return new ExecutorRecord(false, StopOrder.NONE, null, List.of());
    }
    StopOrder order =
        new StopOrder(
            stored.children().stream()
                .filter(step -> step.is(STOP) || step.is(DEMOTE))
                .map(step -> new StopOrder.Step(step.get("rsc", ""), step.is(DEMOTE)))
                .toList());
    List<String> unprotected =
        stored.children(UNPROTECTED).stream().map(each -> each.get("rsc", "")).toList();
    return new ExecutorRecord(stored.has(STORAGE_FENCING), order, stored.get(POLICY), unprotected);
  }

  Element toElement() {
    Element stored = new Element("cib").set(STORAGE_FENCING, storageFencing ? "true" : null);
    for (StopOrder.Step step : stopOrder.steps()) {
      stored.add(new Element(step.demotes() ? DEMOTE : STOP).set("rsc", step.resource()));
    }
    unprotected.forEach(id -> stored.add(new Element(UNPROTECTED).set("rsc", id)));
    return stored.set(POLICY, noQuorumPolicy);
  }
}
