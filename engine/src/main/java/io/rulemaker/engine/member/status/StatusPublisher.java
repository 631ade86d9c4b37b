package io.rulemaker.engine.member.status;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.member.MemberInput;
import io.rulemaker.engine.member.MemberMessage.NodeChange;
import io.rulemaker.engine.member.MemberMessage.StatusCopy;
import io.rulemaker.engine.member.MemberMessage.StatusUpdate;
import io.rulemaker.engine.member.MemberMessage.Taken;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.member.status.StatusReplica.NodeEntry;
import io.rulemaker.engine.survive.ResilienceSummary;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes the status changes made by a controller step, so that only the delta is sent. The
 * leader's own replica mirrors what the followers have.
 */
public final class StatusPublisher {
  private static final List<String> ROOT =
      List.of("admin_epoch", "epoch", "num_updates", "dc-uuid", "have-quorum", "crm_feature_set");

  private final StatusReplica told;
  private final long epoch;
  private final Map<String, Taken> taken = new LinkedHashMap<>();
  private final List<String> notes = new ArrayList<>();
  private Element root = new Element("root");
  private boolean processedReportsChanged;
  private List<Reply.Fencing> fencings;
  private Reply.Findings findings;

  public StatusPublisher(StatusReplica told, long epoch) {
    this.told = told;
    this.epoch = epoch;
  }

  /**
   * Records that a report was processed. Its sender may discard it once this has been replicated to
   * the other members.
   */
  public void took(Taken report) {
    if (report.number() > lastProcessedReport(report.node(), report.instance())) {
      taken.put(report.node(), report);
      processedReportsChanged = true;
    }
  }

  /** Returns the number of the last processed report of an instance, or 0 if there is none. */
  public long lastProcessedReport(String node, String instance) {
    Taken last = taken.get(node);
    return last != null && last.instance().equals(instance) ? last.number() : 0;
  }

  public void note(String text) {
    notes.add(text);
  }

  public void fencings(List<Reply.Fencing> newest) {
    fencings = newest;
  }

  /** Records a decision made by policies in shadow mode. */
  public void shadow(MemberInput.ShadowDecided news, long nowMs) {
    Reply.Findings known = known();
    findings = known.with(Reply.Shadow.after(known.shadow(), news, nowMs));
  }

  /** Records the predicted impact of each failure. */
  public void survival(ResilienceSummary news) {
    findings = known().with(news);
  }

  private Reply.Findings known() {
    return findings == null ? told.findings() : findings;
  }

  /**
   * Starts a new epoch and returns the full status to send to the followers.
   *
   * @param before the previous status, which records when each node's state was last confirmed
   */
  public StatusCopy begin(Element cib, StatusCopy before, boolean settled) {
    told.replace(
        new StatusCopy(
            epoch,
            0,
            before.root(),
            before.nodes(),
            null,
            List.of(),
            before.notes(),
            before.fencings(),
            false,
            before.findings()));
    List<Element> states = cib.child("status").children("node_state");
    List<String> gone = new ArrayList<>(told.nodeNames());
    states.forEach(state -> gone.remove(state.get("uname")));
    remember(compare(cib, states, gone, settled));
    return told.copy();
  }

  private void remember(StatusUpdate update) {
    root = update.root();
    notes.clear();
    fencings = null;
    findings = null;
    processedReportsChanged = false;
    told.apply(update);
  }

  /**
   * Returns the changes since the last call, or null if there are none.
   *
   * @param touched the node states that may have changed
   * @param gone the nodes whose state was removed
   */
  public StatusUpdate changes(
      Element cib, Collection<Element> touched, List<String> gone, boolean settled) {
    StatusUpdate update = compare(cib, touched, gone, settled);
    boolean nothing =
        update.nodes().isEmpty()
            && update.gone().isEmpty()
            && update.tickets() == null
            && update.notes().isEmpty()
            && update.fencings() == null
            && update.findings() == null
            && !processedReportsChanged
            && settled == told.settled()
            && update.root().contentEquals(root);
    if (nothing) {
      return null;
    }
    remember(update);
    return update;
  }

  private StatusUpdate compare(
      Element cib, Collection<Element> touched, List<String> gone, boolean settled) {
    Element rootNow = new Element("root");
    ROOT.forEach(name -> rootNow.set(name, cib.get(name)));
    List<NodeChange> nodes = new ArrayList<>();
    for (Element state : touched) {
      NodeChange change = compare(state);
      if (change != null) {
        nodes.add(change);
      }
    }
    Element tickets = cib.child("status").child("tickets");
    boolean sameTickets =
        tickets == null || (told.tickets() != null && told.tickets().contentEquals(tickets));
    return new StatusUpdate(
        epoch,
        told.number() + 1,
        rootNow,
        nodes,
        gone.stream().filter(name -> told.node(name) != null).toList(),
        sameTickets ? null : tickets.copy(),
        List.copyOf(taken.values()),
        List.copyOf(notes),
        fencings,
        settled,
        findings);
  }

  private NodeChange compare(Element state) {
    if (!state.has("uname")) {
      return null;
    }
    NodeEntry known = told.node(state.get("uname"));
    Element head = state.copyWithoutChildren();
    Element attributes = state.child("transient_attributes");
    Map<String, Element> now = historiesOf(state);
    List<Element> changed = new ArrayList<>();
    List<String> forgotten = new ArrayList<>();
    now.forEach(
        (id, history) -> {
          Element old = known == null ? null : known.histories.get(id);
          if (old == null || !old.contentEquals(history)) {
            changed.add(history.copy());
          }
        });
    if (known != null) {
      known.histories.keySet().stream().filter(id -> !now.containsKey(id)).forEach(forgotten::add);
    }
    boolean sameHead = known != null && known.head != null && known.head.contentEquals(head);
    boolean sameAttributes = known != null && same(known.attributes, attributes);
    if (sameHead && sameAttributes && changed.isEmpty() && forgotten.isEmpty()) {
      return null;
    }
    boolean certain = known == null || known.head == null || becameCertain(known.head, head);
    return new NodeChange(
        head,
        attributes == null ? null : attributes.copy(),
        changed,
        forgotten,
        certain ? epoch : known.stampEpoch,
        certain ? told.number() + 1 : known.stampNumber);
  }

  /**
   * Returns whether a node has just been confirmed to be up or down. Merely being unreachable is
   * not a confirmation: when a new leader compares copies, an older confirmed state takes
   * precedence.
   */
  private static boolean becameCertain(Element before, Element now) {
    boolean member = "member".equals(now.get("join")) && !"member".equals(before.get("join"));
    boolean down = "down".equals(now.get("expected")) && !"down".equals(before.get("expected"));
    return member || down;
  }

  private static boolean same(Element one, Element other) {
    return one == null || other == null ? one == other : one.contentEquals(other);
  }

  private static Map<String, Element> historiesOf(Element state) {
    Map<String, Element> histories = new LinkedHashMap<>();
    Element lrm = state.child("lrm");
    Element resources = lrm == null ? null : lrm.child("lrm_resources");
    if (resources != null) {
      for (Element history : resources.children("lrm_resource")) {
        histories.put(history.id(), history);
      }
    }
    return histories;
  }
}
