package io.rulemaker.engine.member.core;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.cib.SchemaUpgrade;
import io.rulemaker.engine.config.ClusterProperties;
import io.rulemaker.engine.config.FailureTimeout;
import io.rulemaker.engine.control.Effect.FenceNode;
import io.rulemaker.engine.control.Effect.PerformOperation;
import io.rulemaker.engine.control.Event.FencingFinished;
import io.rulemaker.engine.control.Members;
import io.rulemaker.engine.control.QuorumCounter;
import io.rulemaker.engine.control.Voters;
import io.rulemaker.engine.member.DocumentOrder;
import io.rulemaker.engine.member.MemberInput;
import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.MemberOutput;
import io.rulemaker.engine.member.MemberSettings;
import io.rulemaker.engine.member.status.StatusReplica;
import io.rulemaker.engine.port.MemberDocument;
import io.rulemaker.rules.PolicySet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/** What a member knows and does, whether it leads, follows or has no leader. */
public final class Core {
  private static final long DEADTIME_MS = 20_000;

  public final MemberSettings settings;
  public final PolicySet policies;
  public final QuorumCounter votes;
  public final Outbox out = new Outbox();
  public final Disk disk;
  public final Lease lease;
  public final StatusReplica status = new StatusReplica();
  public final Reports reports;
  public final AlertSource alerts = new AlertSource(this);
  public final Watchdogs watchdogs = new Watchdogs(this);
  public final WitnessVote witness = new WitnessVote(this);
  public final Map<String, String> instances = new HashMap<>();

  /** The nodes whose messages count as those of members. */
  private final KnownMembers known;

  private List<String> inTouch = List.of();

  /** Whether any configuration has named this node as a member. */
  private boolean wasMember;

  private List<String> view = List.of();
  private boolean cutOff;
  private List<String> executors = List.of();
  private List<String> policySets = List.of();
  private int ownRules;
  private String policyProblem;
  private long nowMs;
  private long wallOffsetMs;

  /** The time of this member's first step, ms since the epoch; negative before it. */
  private long startedMs = -1;

  /**
   * Keys of the orders that the executor of this node got and has not answered yet. It answers each
   * order, even a recurring one that is cancelled before its first result.
   */
  public final Set<String> underWay = new HashSet<>();

  /**
   * A fencing that this node executes.
   *
   * @param instance the one that ran on the target when the fencing began; null if unknown
   */
  private record StartedFencing(FenceNode order, String instance) {}

  private final List<StartedFencing> fencings = new ArrayList<>();

  private final DuplicateFilter received = new DuplicateFilter();
  private boolean leaving;

  /** The callbacks of questions whether this program can use some policies, by number. */
  private final Map<Long, Consumer<String>> policyChecks = new HashMap<>();

  private long highestEpoch;
  private long questions;

  public Core(MemberSettings settings, PolicySet policies, MemberDocument document) {
    this.settings = settings;
    this.policies = policies;
    this.votes = new QuorumCounter(policies, settings.quorum());
    this.disk = new Disk(out, usable(document));
    this.lease = new Lease(out, failureTimeout(disk.durable().cib()));
    this.reports = new Reports(settings.node(), settings.instance());
    this.highestEpoch = disk.promised();
    this.known = new KnownMembers(settings.members());
    adopt(disk.durable().cib(), DocumentOrder.of(disk.durable()));
  }

  /** Begins a step at this monotonic time, in ms. */
  public void begin(long now) {
    nowMs = now;
    startedMs = startedMs < 0 ? now : startedMs;
  }

  /** Sets the difference between wall time and monotonic time, in ms. */
  public void setWallOffsetMs(long offsetMs) {
    wallOffsetMs = offsetMs;
  }

  /** Returns the date of this step, for rules and timestamps, in ms since 1970. It may jump. */
  public long wallMs() {
    return nowMs + wallOffsetMs;
  }

  /** Returns the monotonic time of this step, for leases and timeouts, in ms. */
  public long nowMs() {
    return nowMs;
  }

  /** The members in touch, this one included, in order of seniority. */
  public List<String> view() {
    return view;
  }

  /** The executors in touch. */
  public List<String> executors() {
    return executors;
  }

  /** Whether this member has no contact to the brokers that carry the messages. */
  public boolean cutOff() {
    return cutOff;
  }

  /** Notes whether this member has no contact to those brokers. */
  public void setCutOff(boolean away) {
    cutOff = away;
  }

  /** Notes which of the operator's policies this node has. */
  public void policiesLoaded(MemberInput.PoliciesLoaded news) {
    policySets = news.sets();
    ownRules = news.rules();
    policyProblem = news.problem();
  }

  /** The operator's sets of policies on this node, by their content, newest first. */
  public List<String> policySets() {
    return policySets;
  }

  /** The number of rules in the newest of these sets. */
  public int ownRules() {
    return ownRules;
  }

  /** Why this node cannot use the policies of the configuration; null if it can. */
  public String policyProblem() {
    return policyProblem;
  }

  /** Notes that a client asked this node to leave. */
  public void leave() {
    leaving = true;
  }

  /** Whether a client asked this node to leave. */
  public boolean leaving() {
    return leaving;
  }

  /** The members list of a document, or of this node's own file if the document has none. */
  public Members members(Element cib) {
    return Members.of(cib).orElseGet(settings::members);
  }

  /**
   * Takes the members and the voters from a document that is in force.
   *
   * @return whether the members list changed
   */
  public boolean adopt(Element cib, DocumentOrder order) {
    votes.expect(members(cib), voters(cib));
    wasMember |= isMember();
    return changed(known.learn(members(cib), order));
  }

  /**
   * Takes the members list of another member if it is newer.
   *
   * @return whether the other member has an older list than this one
   */
  public boolean learn(MemberMessage.Hello hello) {
    changed(known.learn(hello));
    return hello.document() != null && hello.document().compareTo(known.order()) < 0;
  }

  private boolean changed(boolean others) {
    if (others) {
      see(inTouch);
      out.add(new MemberOutput.KnowMembers(known.members()));
      sayHello(); // members that were removed learn it, too
    }
    return others;
  }

  /** Whether the configuration on this node names it as a member; if not, it claims nothing. */
  public boolean isMember() {
    return votes.members().all().containsKey(node());
  }

  /** Whether this member has no vote because its disk was empty or restored from a backup. */
  public boolean isRecovering() {
    return disk.durable().recovering();
  }

  /** Whether this node was a member, and was removed. */
  public boolean wasRemoved() {
    return wasMember && !known.has(node());
  }

  private static MemberDocument usable(MemberDocument document) {
    if (document != null && document.cib() != null) {
      return document;
    }
    // An empty disk may be a new one or a wiped one; only the other members can tell.
    return new MemberDocument(document == null ? 0 : document.promised(), 0, emptyCib(), true);
  }

  private static Element emptyCib() {
    Element cib =
        new Element("cib")
            .set("validate-with", SchemaUpgrade.NEWEST)
            .set("admin_epoch", "0")
            .set("epoch", "0")
            .set("num_updates", "0");
    Element configuration = cib.add(new Element("configuration"));
    List.of("crm_config", "nodes", "resources", "constraints")
        .forEach(section -> configuration.add(new Element(section)));
    return cib;
  }

  /** The voters of a document. */
  public Voters voters(Element cib) {
    return Voters.of(cib, members(cib).names());
  }

  public String node() {
    return settings.node();
  }

  public long leaseMs() {
    return lease.timeout().ms();
  }

  /** Returns the failure timeout of a configuration, or this node's own if it sets none. */
  public FailureTimeout failureTimeout(Element cib) {
    return FailureTimeout.configured(options(cib)::value)
        .orElse(new FailureTimeout(settings.leaseMs()));
  }

  /** The cluster's options in a document, at the time of this step. */
  public ClusterProperties options(Element cib) {
    return ClusterProperties.of(cib, Math.floorDiv(wallMs(), 1000L));
  }

  /** Passes an action to the local executor; ignores a duplicate, which would never be answered. */
  public void perform(PerformOperation order) {
    if (received.isNew(order)) {
      underWay.add(order.key().toString());
      out.add(new MemberOutput.Perform(order));
    }
  }

  /** Gives an order to the fencer of this node. */
  public void fence(FenceNode order) {
    fence(order, null);
  }

  /** Likewise, with the devices of a proposed CIB; null for those of the stored one. */
  public void fence(FenceNode order, Element proposed) {
    fencings.add(new StartedFencing(order, instances.get(order.request().target())));
    out.add(new MemberOutput.Fence(order, proposed));
  }

  /**
   * Notes that a fencing by this node ended.
   *
   * @return the instance that was to be fenced; null if this member did not know it
   */
  public String fenced(FencingFinished result) {
    for (StartedFencing started : fencings) {
      if (Objects.equals(started.order().key(), result.key())
          && started.order().request().equals(result.request())) {
        fencings.remove(started);
        return started.instance();
      }
    }
    return null;
  }

  /** Returns a new number for a question to the service. */
  public long nextQuestion() {
    return ++questions;
  }

  /**
   * Checks whether this program can use some policies.
   *
   * @param policies as they stand in a configuration
   * @param whenKnown gets the reason why not, or null
   */
  public void checkPolicies(Element policies, Consumer<String> whenKnown) {
    long question = nextQuestion();
    policyChecks.put(question, whenKnown);
    out.add(new MemberOutput.CheckPolicies(question, policies));
  }

  /** Takes the answer whether this program can use some policies. */
  public void policiesChecked(MemberInput.PoliciesChecked answer) {
    Consumer<String> whenKnown = policyChecks.remove(answer.question());
    if (whenKnown != null) {
      whenKnown.accept(answer.problem());
    }
  }

  /** Sends {@code Hello} to all nodes. */
  public void sayHello() {
    out.broadcast(hello());
  }

  /** Sends {@code Hello} to some nodes. */
  public void sayHello(Collection<String> some) {
    out.sendAll(some, hello());
  }

  private MemberMessage.Hello hello() {
    return new MemberMessage.Hello(
        settings.instance(), disk.promised(), known.order(), known.members().text());
  }

  /** The rest of {@code dc-deadtime}, in which other nodes may still start, in ms (L-2). */
  public long deadtimeLeftMs() {
    long deadtimeMs = options(disk.durable().cib()).durationMs("dc-deadtime", DEADTIME_MS);
    return Math.max(0, startedMs + deadtimeMs - nowMs);
  }

  /** Whether these voters are a quorum now; a member that is cut off never has one. */
  public boolean quorate(Collection<String> present) {
    return !cutOff && votes.quorate(present);
  }

  /** Like {@link #quorate}, but does not note that all members were seen together. */
  public boolean enough(Collection<String> present) {
    return !cutOff && votes.enough(present);
  }

  /** Whether nothing that a leader ordered can run here, as after a start. */
  public boolean runsNothing() {
    return status.epoch() == 0 && underWay.isEmpty();
  }

  /** Takes the names of all nodes in touch. */
  public void see(List<String> names) {
    inTouch = names;
    view = names.stream().filter(this::votes).toList();
    executors = names.stream().filter(name -> !votes(name)).toList();
  }

  /** Whether a node is a member, and not an executor. */
  public boolean votes(String name) {
    return name.equals(node()) || known.has(name);
  }

  /** The members in touch except this one. */
  public List<String> others() {
    return view.stream().filter(name -> !name.equals(node())).toList();
  }

  /** The highest epoch that this member has promised or heard of. */
  public long highestEpoch() {
    return highestEpoch;
  }

  /** Notes an epoch, so that later claims of this member are higher. */
  public void heardOf(long epoch) {
    highestEpoch = Math.max(highestEpoch, epoch);
  }

  /** An epoch above all that this member has heard of, which no other member can claim. */
  public long nextEpoch() {
    return (highestEpoch / Members.RANKS + 1) * Members.RANKS + votes.members().rank(node());
  }
}
