package io.rulemaker.membership.status;

import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.MemberMessage.FullStatus;
import io.rulemaker.membership.MemberMessage.NodeChange;
import io.rulemaker.membership.MemberMessage.NodeSnapshot;
import io.rulemaker.membership.MemberMessage.ReportAck;
import io.rulemaker.membership.MemberMessage.StatusSnapshot;
import io.rulemaker.membership.MemberMessage.StatusUpdate;
import io.rulemaker.membership.Reply;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A member's copy of the leader's status, used to answer clients and to initialize a new leader.
 * Its elements are shared with messages, so they are replaced rather than modified.
 */
public final class StatusReplica {
  /**
   * The root attribute of the status that lists the instances whose clean stop is not committed.
   */
  public static final String STOPS = "uncommitted-stops";

  private final Map<String, NodeEntry> nodes = new LinkedHashMap<>();

  private final EventReplica events = new EventReplica();
  private long term;
  private long number;
  private Element root = new Element("root");
  private @Nullable Element tickets;
  private final Map<String, ReportAck> acknowledgements = new LinkedHashMap<>();
  private List<Reply.Fencing> fencings = List.of();
  private List<String> notes = List.of();
  private boolean settled;
  private Reply.Findings findings = Reply.Findings.NONE;

  /** The snapshot of the current version; null until it is needed. */
  private @Nullable FullStatus snapshot;

  /** The snapshots of the nodes that have not changed since theirs was taken, by name. */
  private final Map<String, NodeSnapshot> nodeSnapshots = new HashMap<>();

  /** The status of one node: a {@link NodeSnapshot} whose histories are indexed by id. */
  public record NodeEntry(
      Element head,
      @Nullable Element attributes,
      Map<String, Element> histories,
      long confirmedTerm,
      long confirmedNumber) {

    public NodeState membership() {
      return new NodeState(head);
    }

    public NodeSnapshot copy() {
      return new NodeSnapshot(
          head, attributes, List.copyOf(histories.values()), confirmedTerm, confirmedNumber);
    }
  }

  public long term() {
    return term;
  }

  public long number() {
    return number;
  }

  public boolean settled() {
    return settled;
  }

  /**
   * Records that the leader has a newer status, so that it is unknown whether actions are pending.
   */
  public void markOutdated() {
    settled = false;
    snapshot = null;
  }

  public List<String> notes() {
    return notes;
  }

  public List<Reply.Fencing> fencings() {
    return fencings;
  }

  public Reply.Findings findings() {
    return findings;
  }

  public List<ReportAck> acknowledgements() {
    return List.copyOf(acknowledgements.values());
  }

  /** Returns the nodes that have an acknowledgement. Removing one deletes it. */
  public Set<String> acknowledgedNodes() {
    return acknowledgements.keySet();
  }

  EventReplica events() {
    return events;
  }

  @Nullable Element tickets() {
    return tickets;
  }

  /** Returns the status of a node, or null if there is none. */
  public @Nullable NodeEntry node(String name) {
    return nodes.get(name);
  }

  /** Returns a copy of a node's state; empty if it has none, or is known to be down. */
  public Optional<NodeSnapshot> unlessDown(String name) {
    return Optional.ofNullable(node(name))
        .filter(known -> known.membership().isExpectedUp())
        .map(NodeEntry::copy);
  }

  public Collection<String> nodeNames() {
    return nodes.keySet();
  }

  public void replace(StatusSnapshot copy) {
    Invariant.check(
        copy.term() > term || (copy.term() == term && copy.number() >= number),
        "a status (term, number) is never replaced by an older one",
        term,
        number,
        copy.term(),
        copy.number());
    nodes.clear();
    nodeSnapshots.clear();
    snapshot = null;

    term = copy.term();
    number = copy.number();
    root = copy.root();
    tickets = copy.tickets();
    acknowledgements.clear();
    copy.acknowledgements().forEach(each -> acknowledgements.put(each.node(), each));
    fencings = copy.fencings();
    settled = copy.settled();
    findings = copy.findings();
    events.replace(copy.events());
    notes = copy.notes();
    for (NodeSnapshot node : copy.nodes()) {
      Map<String, Element> histories = new LinkedHashMap<>();
      node.histories().forEach(history -> histories.put(history.id(), history));
      nodes.put(
          node.name(),
          new NodeEntry(
              node.head(),
              node.attributes(),
              histories,
              node.confirmedTerm(),
              node.confirmedNumber()));
    }
  }

  /** Restarts the update sequence in a new term, keeping the known nodes and fencings. */
  void beginTerm(long newTerm, StatusSnapshot before) {
    Invariant.check(
        newTerm > term, "a new term is higher than the term of the status", newTerm, term);
    replace(before);
    term = newTerm;
    number = 0;
    tickets = null;
    acknowledgements.clear();
    settled = false;
  }

  /** Returns whether an update is the next in sequence and can be applied. */
  public boolean isNext(StatusUpdate update) {
    return update.term() == term && update.number() == number + 1;
  }

  public void apply(StatusUpdate update) {
    Invariant.check(
        isNext(update),
        "a status (term, number) is changed only by the next update",
        term,
        number,
        update.term(),
        update.number());
    term = update.term();
    number = update.number();
    root = update.root();
    snapshot = null;
    update.acknowledgements().forEach(each -> acknowledgements.put(each.node(), each));
    settled = update.settled();
    if (update.tickets() != null) {
      tickets = update.tickets();
    }
    if (update.findings() != null) {
      findings = findings.updatedBy(update.findings());
    }
    if (update.fencings() != null) {
      fencings = update.fencings();
    }
    if (update.events() != null) {
      events.apply(update.events());
    }
    if (update.notes() != null) {
      notes = update.notes();
    }
    update.removedNodes().forEach(nodes::remove);
    update.removedNodes().forEach(nodeSnapshots::remove);
    update.nodes().forEach(this::apply);
  }

  private void apply(NodeChange change) {
    String name = new NodeState(change.head()).name();
    nodeSnapshots.remove(name);
    Map<String, Element> histories =
        nodes.containsKey(name) ? nodes.get(name).histories() : new LinkedHashMap<>();
    change.removedHistories().forEach(histories::remove);
    change.histories().forEach(history -> histories.put(history.id(), history));
    nodes.put(
        name,
        new NodeEntry(
            change.head(),
            change.attributes(),
            histories,
            change.confirmedTerm(),
            change.confirmedNumber()));
  }

  /** Returns an immutable snapshot, which shares its elements with this replica. */
  public StatusSnapshot copy() {
    return fullStatus().status();
  }

  /** Returns the same message until the status changes, so that it is encoded only once. */
  public FullStatus fullStatus() {
    if (snapshot == null) {
      List<NodeSnapshot> all = new ArrayList<>();
      nodes.forEach(
          (name, node) -> all.add(nodeSnapshots.computeIfAbsent(name, any -> node.copy())));
      snapshot =
          new FullStatus(
              new StatusSnapshot(
                  term,
                  number,
                  root,
                  all,
                  tickets,
                  acknowledgements(),
                  notes,
                  fencings,
                  settled,
                  findings,
                  events.all()));
    }
    return snapshot;
  }

  /** Adds a copy of a status to a CIB that has no status section, and returns that CIB. */
  public static Element addStatus(Element cib, StatusSnapshot source) {
    applyRoot(source.root(), cib);
    Element status = cib.getOrCreateChild("status");
    source.nodes().forEach(node -> addNode(status, node));
    if (source.tickets() != null) {
      status.add(source.tickets().copy());
    }
    EventReplica.addTo(status, source.events());
    return cib;
  }

  /** Copies the root attributes of a status to a CIB. Returns the resulting version of the CIB. */
  public static CibVersion applyRoot(Element root, Element cib) {
    CibVersion stored = CibVersion.of(cib);
    root.forEachAttribute(cib::set);
    cib.set(STOPS, null);
    if (!stored.configuration().equals(CibVersion.of(cib).configuration())) {
      // The status belongs to another configuration version. Keep the CIB's own version, or an old
      // configuration could appear to be the newest.
      stored.writeTo(cib);
    }
    return CibVersion.of(cib);
  }

  /** Adds a copy of a node's state to a {@code status} element. */
  public static void addNode(Element status, NodeSnapshot node) {
    status.add(node.toState().xml());
  }
}
