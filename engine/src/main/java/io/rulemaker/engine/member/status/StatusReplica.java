package io.rulemaker.engine.member.status;

import io.rulemaker.engine.cib.CibVersion;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.member.MemberMessage.NodeChange;
import io.rulemaker.engine.member.MemberMessage.NodeCopy;
import io.rulemaker.engine.member.MemberMessage.StatusCopy;
import io.rulemaker.engine.member.MemberMessage.StatusUpdate;
import io.rulemaker.engine.member.MemberMessage.Taken;
import io.rulemaker.engine.member.Reply;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A member's copy of the leader's status, used to answer clients and to initialize a new leader.
 * Its elements are shared with messages, so they are replaced rather than modified.
 */
public final class StatusReplica {
  private static final int NOTES = 50;

  private final Map<String, NodeEntry> nodes = new LinkedHashMap<>();
  private final Deque<String> notes = new ArrayDeque<>();
  private long epoch;
  private long number;
  private Element root = new Element("root");
  private Element tickets;
  private List<Taken> taken = List.of();
  private List<Reply.Fencing> fencings = List.of();
  private boolean settled;
  private Reply.Findings findings = Reply.Findings.NONE;

  /** The status of one node. */
  public static final class NodeEntry {
    final Map<String, Element> histories = new LinkedHashMap<>();
    Element head;
    Element attributes;
    long stampEpoch;
    long stampNumber;

    /** Returns the node's {@code node_state} without children, or null if there is none. */
    public Element head() {
      return head;
    }

    /** Returns the node's transient attributes, or null if there are none. */
    public Element attributes() {
      return attributes;
    }

    /** Returns the epoch in which the node was last confirmed to be up or down. */
    public long stampEpoch() {
      return stampEpoch;
    }

    /** Returns the number of the update in that epoch that carried the confirmation. */
    public long stampNumber() {
      return stampNumber;
    }

    public NodeCopy copy() {
      return new NodeCopy(
          head, attributes, List.copyOf(histories.values()), stampEpoch, stampNumber);
    }
  }

  public long epoch() {
    return epoch;
  }

  public long number() {
    return number;
  }

  public boolean settled() {
    return settled;
  }

  public List<String> notes() {
    return List.copyOf(notes);
  }

  public List<Reply.Fencing> fencings() {
    return fencings;
  }

  /** Returns the results of the leader's background analysis. */
  public Reply.Findings findings() {
    return findings;
  }

  public List<Taken> taken() {
    return taken;
  }

  Element tickets() {
    return tickets;
  }

  /** Returns the status of a node, or null if there is none. */
  public NodeEntry node(String name) {
    return nodes.get(name);
  }

  NodeEntry getOrCreateNode(String name) {
    return nodes.computeIfAbsent(name, n -> new NodeEntry());
  }

  public Collection<String> nodeNames() {
    return nodes.keySet();
  }

  /** Replaces the whole copy. */
  public void replace(StatusCopy copy) {
    nodes.clear();
    notes.clear();
    epoch = copy.epoch();
    number = copy.number();
    root = copy.root();
    tickets = copy.tickets();
    taken = copy.taken();
    fencings = copy.fencings();
    settled = copy.settled();
    findings = copy.findings();
    notes.addAll(copy.notes());
    for (NodeCopy node : copy.nodes()) {
      NodeEntry entry = getOrCreateNode(node.name());
      entry.head = node.head();
      entry.attributes = node.attributes();
      entry.stampEpoch = node.stampEpoch();
      entry.stampNumber = node.stampNumber();
      node.histories().forEach(history -> entry.histories.put(history.id(), history));
    }
  }

  /** Returns whether an update is the next in sequence and can be applied. */
  public boolean isNext(StatusUpdate update) {
    return update.epoch() == epoch && update.number() == number + 1;
  }

  public void apply(StatusUpdate update) {
    epoch = update.epoch();
    number = update.number();
    root = update.root();
    taken = update.taken();
    settled = update.settled();
    if (update.tickets() != null) {
      tickets = update.tickets();
    }
    if (update.findings() != null) {
      findings = update.findings();
    }
    if (update.fencings() != null) {
      fencings = update.fencings();
    }
    for (String note : update.notes()) {
      notes.add(note);
      if (notes.size() > NOTES) {
        notes.remove();
      }
    }
    update.gone().forEach(nodes::remove);
    update.nodes().forEach(this::apply);
  }

  private void apply(NodeChange change) {
    NodeEntry entry = getOrCreateNode(change.head().get("uname"));
    entry.head = change.head();
    entry.attributes = change.attributes();
    entry.stampEpoch = change.stampEpoch();
    entry.stampNumber = change.stampNumber();
    change.forgotten().forEach(entry.histories::remove);
    change.histories().forEach(history -> entry.histories.put(history.id(), history));
  }

  /** Returns a full snapshot of the status for use in a message. */
  public StatusCopy copy() {
    return new StatusCopy(
        epoch,
        number,
        root,
        nodes.values().stream().map(NodeEntry::copy).toList(),
        tickets,
        taken,
        List.copyOf(notes),
        fencings,
        settled,
        findings);
  }

  /** Adds the status to a CIB that has none. */
  public void writeInto(Element cib) {
    CibVersion stored = CibVersion.of(cib);
    root.forEachAttribute(cib::set);
    CibVersion known = CibVersion.of(cib);
    if (stored.adminEpoch() != known.adminEpoch() || stored.epoch() != known.epoch()) {
      stored.writeTo(cib); // otherwise an old configuration would appear to be the newest
    }
    Element status = cib.getOrCreateChild("status");
    nodes.values().forEach(entry -> status.add(stateOf(entry.copy())));
    if (tickets != null) {
      status.add(tickets.copy());
    }
  }

  /** Builds the complete {@code node_state} element of a node. */
  public static Element stateOf(NodeCopy node) {
    Element state = node.head().copy();
    if (node.attributes() != null) {
      state.add(node.attributes().copy());
    }
    if (!node.histories().isEmpty()) {
      Element lrm = state.add(new Element("lrm").set("id", node.head().id()));
      Element resources = lrm.add(new Element("lrm_resources"));
      node.histories().forEach(history -> resources.add(history.copy()));
    }
    return state;
  }
}
