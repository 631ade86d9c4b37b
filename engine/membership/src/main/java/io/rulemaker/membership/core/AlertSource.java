package io.rulemaker.membership.core;

import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Event.OperationFinished;
import io.rulemaker.controller.port.AlertEvent;
import io.rulemaker.controller.port.AlertEvent.Kind;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.status.StatusReplica;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Detects the events that trigger alert agents (L-36). Each member reports node, fencing and
 * attribute events, as well as the operations on its own node. The leader also reports operations
 * on executors.
 */
public final class AlertSource {
  private final LocalNode self;
  private final Outbox out;
  private final MemberView view;
  private final StatusReplica replica;
  private final Map<String, Element> attributes = new HashMap<>();
  private final Set<Reply.Fencing> fencings = new HashSet<>();
  private List<String> present = List.of();
  private boolean knowsStatus;
  private long term;
  private long number;

  public AlertSource(LocalNode self, Outbox out, MemberView view, StatusReplica replica) {
    this.self = self;
    this.out = out;
    this.view = view;
    this.replica = replica;
  }

  /**
   * Reports an operation that completed on this node or on an executor, unless it did not run or is
   * a probe with the expected result.
   */
  public void operation(Event event) {
    if (event instanceof OperationFinished end && shouldReportResult(end)) {
      emit(Kind.RESOURCE, end.request().node(), AlertEvents.resource(end));
    }
  }

  private static boolean shouldReportResult(OperationFinished end) {
    boolean probe = end.request().probes();
    boolean expected = probe && end.result().exitCode() == end.key().targetRc();
    boolean ran =
        end.result().status() != ExecutionStatus.CANCELLED && !end.result().wasOnlyScheduled();
    return ran && !expected && !end.request().reserves();
  }

  /** Raises alerts for the changes in the view and the status. Called at the end of each step. */
  public void detectChanges() {
    if (!view.isIsolated()) {
      nodes();
    }
    if (replica.term() != term || replica.number() != number) {
      term = replica.term();
      number = replica.number();
      fencings();
      attributes();
      knowsStatus = true; // The initial status received on joining raises no alerts.
    }
  }

  private void nodes() {
    List<String> now = new ArrayList<>(view.members());
    now.addAll(view.executors());
    if (now.equals(present)) {
      return;
    }
    List<String> before = present;
    present = now;
    Set<String> common = new HashSet<>(before);
    common.retainAll(new HashSet<>(now));
    before.stream().filter(node -> !common.contains(node)).forEach(node -> node(node, false));
    now.stream().filter(node -> !common.contains(node)).forEach(node -> node(node, true));
  }

  private void node(String node, boolean member) {
    emit(Kind.NODE, node, Map.of("desc", member ? "member" : "lost"));
  }

  private void fencings() {
    List<Reply.Fencing> ended =
        replica.fencings().stream().filter(each -> !each.outcome().equals("pending")).toList();
    for (Reply.Fencing fencing : ended) {
      if (!fencings.contains(fencing) && knowsStatus) {
        emit(Kind.FENCING, fencing.target(), AlertEvents.fencing(fencing));
      }
    }
    fencings.clear();
    fencings.addAll(ended);
  }

  private void attributes() {
    attributes.keySet().retainAll(replica.nodeNames());
    for (String node : replica.nodeNames()) {
      Element now = requireNonNull(replica.node(node)).attributes();
      Element before = attributes.put(node, now);
      if (now != before && knowsStatus) {
        attributes(node, NodeState.attributesIn(before), NodeState.attributesIn(now));
      }
    }
  }

  private void attributes(String node, Map<String, String> before, Map<String, String> now) {
    now.forEach(
        (name, value) -> {
          if (!value.equals(before.get(name))) {
            attribute(node, name, value);
          }
        });
    before.keySet().stream()
        .filter(name -> !now.containsKey(name))
        .forEach(name -> attribute(node, name, ""));
  }

  /** Reports a change of a transient attribute; the value is empty if it was removed. */
  private void attribute(String node, String name, String value) {
    emit(Kind.ATTRIBUTE, node, Map.of("attribute_name", name, "attribute_value", value));
  }

  private void emit(Kind kind, String node, Map<String, String> details) {
    StatusReplica.NodeEntry known = replica.node(node);
    Map<String, String> variables = new HashMap<>(details);
    variables.put("node", node);
    variables.put("nodeid", known == null ? "" : Objects.toString(known.membership().id(), ""));
    out.add(new MemberOutput.Alert(new AlertEvent(kind, self.wallMs(), variables)));
  }
}
