package io.rulemaker.membership.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Event.OperationFinished;
import io.rulemaker.membership.MemberMessage.NodeSnapshot;
import io.rulemaker.membership.MemberMessage.Report;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Handles actions of an earlier leader that are recorded as pending. Those that have not reached
 * their executors never will, because the executors have accepted the new leader. The history of
 * such a resource is dropped, so that it is probed.
 *
 * <p>An instance with a pending demote counts as promoted, whether or not the action was delivered.
 * The pending entry has replaced the record of the promotion, so an older monitor result could
 * otherwise show the instance as unpromoted and allow a second promotion.
 */
public final class UndeliveredActions {
  private UndeliveredActions() {}

  /**
   * Returns a predicate that tests whether an executor received the action with a given key.
   *
   * @param pendingKeys the keys of its pending actions; null if unknown, in which case all count as
   *     delivered
   * @param reports its results that no leader has processed yet
   */
  public static Predicate<String> known(Collection<String> pendingKeys, List<Report> reports) {
    if (pendingKeys == null) {
      return key -> true;
    }
    Set<String> known = new HashSet<>(pendingKeys);
    for (Report report : reports) {
      if (report.event() instanceof OperationFinished end) {
        known.add(end.key().toString());
      }
    }
    return known::contains;
  }

  /**
   * Returns a node's state, with the history cleared for resources that have an undelivered
   * operation.
   */
  public static Element without(NodeSnapshot copy, Predicate<String> known) {
    Element state = StatusReplica.stateOf(copy);
    List<Element> uncertain = new ArrayList<>();
    state.walk(
        element -> {
          if (element.is("lrm_rsc_op") && "-1".equals(element.get("op-status"))) {
            if (Task.DEMOTE.toString().equals(element.get("operation"))) {
              rewriteAsPromotion(element);
            } else if (!known.test(element.get("transition-key", ""))) {
              uncertain.add(element.parent());
            }
          }
        });
    uncertain.forEach(history -> history.children("lrm_rsc_op").forEach(Element::detach));
    return state;
  }

  /** Rewrites the record of a pending demote as the successful promote that preceded it. */
  private static void rewriteAsPromotion(Element record) {
    String resource = record.parent().id();
    record
        .set("operation", Task.PROMOTE.toString())
        .set("operation_key", resource + "_" + Task.PROMOTE + "_0")
        .set("transition-magic", "0:0;" + record.get("transition-key"))
        .set("op-status", "0")
        .set("rc-code", "0");
  }
}
