package io.rulemaker.engine.member.configuration;

import io.rulemaker.engine.cib.CibVersion;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.control.Event.ConfigurationChanged;
import io.rulemaker.engine.control.Members;
import io.rulemaker.engine.control.PolicyRecord;
import io.rulemaker.engine.control.TicketRecord;
import io.rulemaker.engine.control.UpNodes;
import io.rulemaker.engine.control.Voters;
import io.rulemaker.engine.control.WatchdogPromise;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.DocumentOrder;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.member.Reply.Kind;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.lease.Followers;
import io.rulemaker.engine.policy.ConfiguredPolicies;
import io.rulemaker.engine.port.MemberDocument;
import io.rulemaker.engine.port.Require;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Changes the configuration for a leader: one change after the other. Each is in force, and
 * answered, when a quorum has it on disk (L-9, L-10).
 */
public final class Replication {
  private final WritingLeader leader;
  private final Core core;
  private final long epoch;
  private final Followers followers;
  private final DocumentBuilder builder;
  private final WriteQuorum quorum;
  private final Copies copies;
  private final PolicyAgreement agreement;
  private final Deque<ConfigurationChange> waiting = new ArrayDeque<>();

  /** The changes that wait for members to say whether they can use the policies. */
  private final Set<ConfigurationChange> unagreed = new LinkedHashSet<>();

  private ConfigurationChange underWay;
  private MemberDocument inForce;

  /** The tickets of the committed document, without the grants that expired before this term. */
  private TicketRecord tickets;

  /** Whether the leader's own entries may be missing, and could not be written yet. */
  private boolean unsettled;

  /**
   * Begins with the newest document among the followers.
   *
   * @param document has no status; the caller does not change it any more
   * @param tickets the tickets of that document that are still valid
   */
  public Replication(
      WritingLeader leader,
      Core core,
      long epoch,
      Followers followers,
      MemberDocument document,
      TicketRecord tickets) {
    this.leader = leader;
    this.core = core;
    this.epoch = epoch;
    this.followers = followers;
    this.tickets = tickets;
    this.builder = new DocumentBuilder(core, leader);
    this.agreement = new PolicyAgreement(core, epoch, followers);
    this.quorum = new WriteQuorum(leader, core, epoch, followers);
    this.copies = new Copies(core, epoch, followers, leader::note, this::commitIfStored);
    use(document);
  }

  private void use(MemberDocument document) {
    underWay = null;
    inForce = document;
    copies.inForce(document);
  }

  /** Brings the newest document to the disks of the followers. */
  public Copies copies() {
    return copies;
  }

  /** Asks members whether they can use policies. */
  public PolicyAgreement agreement() {
    return agreement;
  }

  /** Whether no change is under way or waits. */
  public boolean idle() {
    return underWay == null && waiting.isEmpty();
  }

  /** The version of the configuration in force. */
  public DocumentOrder order() {
    return DocumentOrder.of(inForce);
  }

  /**
   * Takes a client's change.
   *
   * @param asker the user, if access lists may restrict it; else null
   */
  public void request(
      Command.ChangeConfiguration command, Command.AskedBy asker, Consumer<Reply> client) {
    ConfigurationChange change =
        new ConfigurationChange(
            command.expected(), command.configuration(), command.what(), command.origin(), client);
    change.asker = asker;
    change.written = command.written();
    change.undoAfterMs = command.undoAfterMs();
    request(change);
  }

  /** Confirms a change that would be undone otherwise. */
  public void confirm(Consumer<Reply> client) {
    ConfigurationChange change =
        new ConfigurationChange(
            null, null, "a change was confirmed", ConfigurationChange.LEADER, client);
    change.undoAfterMs = Command.ChangeConfiguration.TAKES_BACK;
    request(change);
  }

  /** Changes a ticket; the client is answered when a quorum has stored the change. */
  public void changeTicket(Event.TicketChanged ticket, Consumer<Reply> client) {
    ConfigurationChange change =
        new ConfigurationChange(
            null,
            null,
            "a ticket changed",
            ConfigurationChange.LEADER,
            reply -> client.accept(reply instanceof Reply.Done ? new Reply.Done("") : reply));
    change.ticket = ticket;
    request(change);
  }

  /** Whether an instance holds ticket grants that this leader has treated as expired. */
  public boolean holdsExpiredGrants(String instance) {
    return tickets.holders().isEmpty()
        && TicketRecord.of(inForce.cib()).holders().containsValue(instance);
  }

  private TicketRecord ticketsAfter(Event.TicketChanged change) {
    TicketRecord after = change == null ? tickets : tickets.with(change, core.wallMs() / 1000);
    return after.heldBy(followers.instances());
  }

  private void request(ConfigurationChange change) {
    if (!leader.quorate()) {
      change.client.accept(
          new Reply.Refused(
              Kind.NO_QUORUM,
              "the configuration cannot be changed: the members in touch "
                  + followers.names()
                  + " are not quorate"));
      return;
    }
    add(change);
  }

  private void add(ConfigurationChange change) {
    waiting.add(change);
    next();
  }

  /**
   * Completes the leader's own entries in the configuration, and writes the document in this epoch.
   * That settles changes which an earlier leader may have left on a few disks only. If it is not
   * possible now, it is done later.
   */
  public void settle() {
    unsettled = true;
    settleIfPossible();
  }

  private void settleIfPossible() {
    boolean wanted = unsettled || inForce.writtenIn() != epoch;
    if (wanted && leader.quorate() && idle() && isSoleWriter()) {
      unsettled = false;
      Element completed = inForce.cib().child("configuration").copy();
      leader.complete(completed);
      boolean complete = completed.sameAs(inForce.cib().child("configuration"));
      if (!complete || inForce.writtenIn() != epoch) {
        Element same = complete ? null : inForce.cib().child("configuration");
        add(new ConfigurationChange(same, "the cluster completed its properties"));
      }
    }
  }

  /** Changes the voters. */
  public void expect(Voters voters) {
    Element same = inForce.cib().child("configuration");
    ConfigurationChange change = new ConfigurationChange(same, "the voters changed");
    change.voters = voters;
    add(change);
  }

  /**
   * Changes the members list.
   *
   * @param how returns the new list; throws {@link Require.NotMet} if it cannot be made
   */
  public void changeMembers(UnaryOperator<Members> how, String what, Consumer<Reply> client) {
    ConfigurationChange change =
        new ConfigurationChange(null, null, what, ConfigurationChange.LEADER, client);
    change.members = how;
    request(change);
  }

  /**
   * Writes the nodes that may run something, the watchdog promises, the policy record and the
   * ticket holders, if one of them changed.
   */
  public void writeNodes() {
    if (idle()
        && isSoleWriter()
        && !(leader.nodesToName().equals(named())
            && leader.watchdogPromises().equals(WatchdogPromise.readAll(inForce.cib()))
            && ticketsAfter(null).equals(TicketRecord.of(inForce.cib()))
            && leader.policyRecord().equals(PolicyRecord.of(inForce.cib())))) {
      add(new ConfigurationChange(null, "nodes came up or went down"));
    }
  }

  /** The document in force, without status; callers must not change it. */
  public Element inForce() {
    return inForce.cib();
  }

  /** The nodes that may run something, by the document in force. */
  public Set<String> named() {
    return UpNodes.of(inForce.cib());
  }

  /**
   * Whether the next leader will certainly know that a node may run something. A change under way
   * counts if it removes the name. A document of an earlier leader does not count: yet another
   * leader may have left a newer one without the name on a few disks. With {@code two_node} it does
   * count, since each member gets every document in force before it can be quorate alone.
   */
  public boolean isNamed(String node) {
    boolean own = inForce.writtenIn() == epoch || core.votes.oneOfTwo();
    return own
        && keepsStoredPromise(node)
        && UpNodes.of(inForce.cib()).contains(node)
        && (underWay == null || UpNodes.of(underWay.cib).contains(node));
  }

  /** A node that has withdrawn or weakened its promise starts nothing until that is stored. */
  private boolean keepsStoredPromise(String node) {
    WatchdogPromise stored = WatchdogPromise.readAll(inForce.cib()).get(node);
    WatchdogPromise current = leader.watchdogPromises().get(node);
    return stored == null || (current != null && current.waitMs() <= stored.waitMs());
  }

  /** Whether no other leader can write now. */
  public boolean isSoleWriter() {
    return quorum.isSoleWriter();
  }

  /** Returns a client's oldest valid change that waits because the peer may write, too. */
  public Optional<BlockedChange> blocked() {
    for (ConfigurationChange change : List.copyOf(waiting)) {
      if (!quorum.mayWrite() && change.client != null && change.configuration != null) {
        Element requested = change.configuration;
        Optional<Reply> refusal = builder.build(change, inForce.cib());
        change.configuration = requested; // it is built again when its turn comes
        if (refusal.isEmpty()) {
          return Optional.of(
              new BlockedChange(
                  change.cib,
                  why ->
                      withdraw(
                          change,
                          new Reply.Refused(Kind.NO_QUORUM, "nothing was changed: " + why))));
        }
        withdraw(change, refusal.get());
      }
    }
    return Optional.empty();
  }

  private void withdraw(ConfigurationChange change, Reply refusal) {
    if (waiting.remove(change)) {
      change.client.accept(refusal);
    }
  }

  /** Takes the steps that are possible now, after followers, votes or disks changed. */
  public void proceed() {
    commitIfStored();
    giveWay();
    settleIfPossible();
    next();
  }

  /**
   * Replaces a change of the voters that the present followers cannot bring into force, since it
   * would hold up all other changes, and orders to new followers. The previous voters are written
   * again. That is safe: a leader with the change in force needs a quorum of the previous voters,
   * too.
   */
  private void giveWay() {
    if (underWay != null
        && underWay.voters != null
        && leader.quorate()
        && !quorum.isPossible(underWay.cib)) {
      Element same = inForce.cib().child("configuration");
      ConfigurationChange instead =
          new ConfigurationChange(same, "a change of the voters was undone");
      instead.voters = core.votes.voters();
      instead.insteadOf = CibVersion.of(underWay.cib);
      use(inForce);
      waiting.addFirst(instead);
      next();
    }
  }

  private void next() {
    while (underWay == null && !waiting.isEmpty() && quorum.mayWrite()) {
      ConfigurationChange change = waiting.remove();
      if (prepare(change)) {
        underWay = change;
        leader.publish(); // says that a change is under way
        copies.send(change.cib);
      }
    }
  }

  private boolean prepare(ConfigurationChange change) {
    Optional<Reply> refusal = builder.build(change, inForce.cib());
    if (refusal.isPresent()) {
      if (change.client != null) {
        change.client.accept(refusal.get());
      }
      return false;
    }
    ticketsAfter(change.ticket).writeTo(change.cib);
    return change.client == null || change.configuration == null || isAgreed(change);
  }

  private static void refuse(ConfigurationChange change, String why) {
    change.client.accept(new Reply.Refused(Kind.INVALID, "nothing was changed: " + why));
  }

  /** Whether all members can use the policies; if that is not known yet, the change waits. */
  private boolean isAgreed(ConfigurationChange change) {
    Element policies =
        ConfiguredPolicies.changed(
            inForce.cib().child("configuration"), change.cib.child("configuration"));
    if (policies == null || (change.agreed != null && policies.sameAs(change.agreed))) {
      return true;
    }
    unagreed.add(change);
    agreement.ask(
        policies.copy(),
        problem -> {
          if (!unagreed.remove(change)) {
            return; // the client was told that there is no leader any more
          }
          if (problem != null) {
            refuse(change, problem);
            return;
          }
          change.agreed = policies;
          add(change);
        });
    return false;
  }

  /** Brings the change under way into force if enough disks have it. */
  private void commitIfStored() {
    if (underWay == null
        || !leader.leads()
        || !leader.quorate()
        || !quorum.isStored(underWay.cib, copies.storedBy())) {
      return;
    }
    ConfigurationChange change = underWay;
    use(new MemberDocument(0, epoch, change.cib));
    core.adopt(change.cib, order());
    tickets = TicketRecord.of(change.cib);
    if (change.ticket != null) {
      leader.take(change.ticket);
    }
    if (change.configuration != null) {
      leader.take(
          new ConfigurationChanged(
              change.cib.child("configuration").copy(), change.what, change.origin));
    }
    if (change.client != null) {
      CibVersion version = CibVersion.of(change.cib);
      String text = "the configuration is version " + version.configuration();
      // The client must see the change if it reads the configuration now.
      leader.whenSure(() -> change.client.accept(new Reply.Done(text)));
    }
    next();
    settleIfPossible();
    leader.committed();
  }

  /** Refuses all changes that wait; the client of the one under way is told that it may be made. */
  public void refuseAll(Kind kind, String why) {
    if (underWay != null && underWay.client != null) {
      underWay.client.accept(
          new Reply.Refused(
              Kind.NO_LEADER, why + "; the change may have been made: read the configuration"));
      underWay.client = null; // the change may still come into force later
    }
    Queue<ConfigurationChange> refused = new ArrayDeque<>(waiting);
    refused.addAll(unagreed);
    waiting.clear();
    unagreed.clear();
    for (ConfigurationChange change : refused) {
      if (change.client != null) {
        change.client.accept(new Reply.Refused(kind, why));
      }
    }
  }
}
