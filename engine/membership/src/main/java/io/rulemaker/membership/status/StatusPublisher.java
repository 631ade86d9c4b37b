package io.rulemaker.membership.status;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.MemberMessage.EventChanges;
import io.rulemaker.membership.MemberMessage.NodeChange;
import io.rulemaker.membership.MemberMessage.ReportAck;
import io.rulemaker.membership.MemberMessage.StatusSnapshot;
import io.rulemaker.membership.MemberMessage.StatusUpdate;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.status.StatusReplica.NodeEntry;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.status.RecordedEvent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Computes the status changes made by a controller step, so that only the delta is sent. The
 * leader's own replica mirrors what the followers have.
 */
public final class StatusPublisher {
  private static final List<String> ROOT =
      List.of(
          "admin_epoch",
          "epoch",
          "num_updates",
          "dc-uuid",
          "have-quorum",
          "no-quorum-panic",
          "crm_feature_set",
          Holder.REPORTED);

  private final StatusReplica replica;
  private final long term;
  private final Map<String, ReportAck> acknowledgements = new LinkedHashMap<>();
  private final Map<String, ReportAck> unpublishedAcknowledgements = new LinkedHashMap<>();
  private final Map<String, HistoryTracker> trackers = new HashMap<>();
  private final Notes notes = new Notes();
  private Element root = new Element("root");

  private @Nullable List<Reply.Fencing> fencings;
  private Reply.@Nullable Findings findings;
  private Supplier<@Nullable String> stops = () -> null;

  /** The revision of the event history at the last comparison; null before the first. */
  private @Nullable Integer eventsRevision;

  public StatusPublisher(StatusReplica replica, long term) {
    this.replica = replica;
    this.term = term;
  }

  /**
   * Records that a report was processed. The reporting node discards the report once it receives
   * the acknowledgement.
   */
  public void acknowledge(ReportAck report) {
    if (!hasProcessed(report)) {
      acknowledgements.put(report.node(), report);
      unpublishedAcknowledgements.put(report.node(), report);
    }
  }

  /** Returns the nodes that have an acknowledgement. Removing one deletes it. */
  public Set<String> acknowledgedNodes() {
    return acknowledgements.keySet();
  }

  /** Returns whether the status describes an instance, and includes its reports up to a number. */
  public boolean hasProcessed(ReportAck report) {
    ReportAck last = acknowledgements.get(report.node());
    return last != null
        && last.instance().equals(report.instance())
        && last.number() >= report.number();
  }

  /** Returns the number of the last processed report of an instance, or 0 if there is none. */
  public long lastProcessedReport(String node, String instance) {
    ReportAck last = acknowledgements.get(node);
    return last != null && last.instance().equals(instance) ? last.number() : 0;
  }

  public void publishStopsFrom(Supplier<@Nullable String> source) {
    stops = source;
  }

  public Notes notes() {
    return notes;
  }

  public void fencings(@Nullable List<Reply.Fencing> newest) {
    fencings = newest;
  }

  /** Records the result of a background analysis. */
  public void findings(Reply.Findings update) {
    findings = findings == null ? update : findings.updatedBy(update);
  }

  /**
   * Starts a new term and returns the full status to send to the followers.
   *
   * @param before the previous status, which records when each node's state was last confirmed
   */
  public StatusSnapshot begin(Element cib, StatusSnapshot before, boolean settled) {
    replica.beginTerm(term, before);
    trackers.clear();
    List<NodeState> states = NodeState.all(cib);
    List<String> removed = new ArrayList<>(replica.nodeNames());
    states.forEach(state -> removed.remove(state.name()));
    recordPublished(compare(cib, states, removed, settled));
    return replica.copy();
  }

  private void recordPublished(StatusUpdate update) {
    root = update.root();

    fencings = null;
    findings = null;
    unpublishedAcknowledgements.clear();
    update.removedNodes().forEach(trackers::remove);
    replica.apply(update);
  }

  /**
   * Returns the changes since the last call, or null if there are none.
   *
   * @param modified the node states that may have changed
   * @param removed the nodes whose state was removed
   */
  public @Nullable StatusUpdate changes(
      Element cib, Collection<NodeState> modified, List<String> removed, boolean settled) {
    StatusUpdate update = compare(cib, modified, removed, settled);
    boolean unchanged =
        update.nodes().isEmpty()
            && update.removedNodes().isEmpty()
            && update.tickets() == null
            && update.notes() == null
            && update.fencings() == null
            && update.findings() == null
            && update.events() == null
            && update.acknowledgements().isEmpty()
            && settled == replica.settled()
            && update.root().contentEquals(root);
    if (unchanged) {
      return null;
    }
    recordPublished(update);
    return update;
  }

  private StatusUpdate compare(
      Element cib, Collection<NodeState> modified, List<String> removed, boolean settled) {
    Element rootNow = new Element("root").set(StatusReplica.STOPS, stops.get());
    ROOT.forEach(name -> rootNow.set(name, cib.get(name)));
    List<NodeChange> nodes = modified.stream().map(this::compare).filter(Objects::nonNull).toList();
    Element tickets = cib.child("status").child("tickets");
    List<String> notesNow = notes.current();
    boolean sameTickets = tickets == null || same(replica.tickets(), tickets);
    return new StatusUpdate(
        term,
        replica.number() + 1,
        rootNow,
        nodes,
        removed.stream().filter(name -> replica.node(name) != null).toList(),
        sameTickets ? null : tickets.copy(),
        List.copyOf(unpublishedAcknowledgements.values()),
        notesNow.equals(replica.notes()) ? null : notesNow,
        fencings,
        settled,
        findings,
        compareEvents(cib.child("status").child(RecordedEvent.SECTION)));
  }

  private @Nullable EventChanges compareEvents(Element history) {
    if (history == null || Objects.equals(eventsRevision, history.revision())) {
      return null;
    }
    eventsRevision = history.revision();
    return replica.events().changesTo(history.children());
  }

  private @Nullable NodeChange compare(NodeState state) {
    if (state.name().isEmpty()) {
      return null;
    }
    NodeEntry known = replica.node(state.name());
    Element head = state.xml().copyWithoutChildren();
    Element attributes = state.attributesElement();
    HistoryTracker.Changes histories =
        trackers
            .computeIfAbsent(state.name(), name -> new HistoryTracker())
            .compare(
                state.historyElements().toList(), known == null ? Map.of() : known.histories());
    boolean sameHead = known != null && same(known.head(), head);
    boolean sameAttributes = known != null && same(known.attributes(), attributes);
    if (sameHead && sameAttributes && histories.isEmpty()) {
      return null;
    }
    NodeEntry earlier = known == null || becameConfirmed(known.membership(), state) ? null : known;
    return new NodeChange(
        head,
        attributes == null ? null : attributes.copy(),
        histories.changed(),
        histories.removed(),
        earlier == null ? term : earlier.confirmedTerm(),
        earlier == null ? replica.number() + 1 : earlier.confirmedNumber());
  }

  /**
   * Returns whether a node has just been confirmed to be up or down. A new leader prefers the most
   * recently confirmed copy of a node's status. Becoming unreachable is not a confirmation, because
   * the node's state is then unknown.
   */
  private static boolean becameConfirmed(NodeState before, NodeState now) {
    return (now.hasJoined() && !before.hasJoined())
        || (now.isExpectedDown() && !before.isExpectedDown());
  }

  static boolean same(@Nullable Element left, @Nullable Element right) {
    return left == null || right == null ? left == right : left.contentEquals(right);
  }
}
