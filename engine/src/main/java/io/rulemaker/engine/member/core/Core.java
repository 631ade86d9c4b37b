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

/** The state and operations that a member has in every role: leader, follower or leaderless. */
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

  /** The nodes whose messages are accepted as coming from members. */
  private final KnownMembers known;

  private List<String> inTouch = List.of();

  /** Whether any configuration has ever listed this node as a member. */
  private boolean wasMember;

  private List<String> view = List.of();
  private boolean cutOff;
  private List<String> executors = List.of();
  private List<String> policySets = List.of();
  private int userRuleCount;
  private String policyProblem;
  private long nowMs;
  private long wallOffsetMs;

  /** The monotonic time of this member's first step, in ms; negative before that step. */
  private long startedMs = -1;

  /**
   * The keys of the actions pending on the local executor. The executor responds to every action,
   * even a recurring one that is cancelled before its first result.
   */
  public final Set<String> underWay = new HashSet<>();

  /**
   * A fencing that this node is executing.
   *
   * @param instance the instance that ran on the target when the fencing began; null if unknown
   */
  private record StartedFencing(FenceNode order, String instance) {}

  private final List<StartedFencing> fencings = new ArrayList<>();

  private final DuplicateFilter received = new DuplicateFilter();
  private boolean leaving;

  /** The callbacks of pending policy checks, by request number. */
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

  /**
   * Returns the wall-clock time of this step, for rules and timestamps, in ms since the Unix epoch.
   * It may jump.
   */
  public long wallMs() {
    return nowMs + wallOffsetMs;
  }

  /** Returns the monotonic time of this step, for leases and timeouts, in ms. */
  public long nowMs() {
    return nowMs;
  }

  /** Returns the connected members, including this one, in order of seniority. */
  public List<String> view() {
    return view;
  }

  /** Returns the connected executors. */
  public List<String> executors() {
    return executors;
  }

  /** Returns whether this member is disconnected from the message brokers. */
  public boolean cutOff() {
    return cutOff;
  }

  /** Records whether this member is disconnected from the message brokers. */
  public void setIsolated(boolean away) {
    cutOff = away;
  }

  /** Records the user policies loaded on this node. */
  public void policiesLoaded(MemberInput.PoliciesLoaded news) {
    policySets = news.sets();
    userRuleCount = news.rules();
    policyProblem = news.problem();
  }

  /** Returns the content-derived names of the user policy sets on this node, newest first. */
  public List<String> policySets() {
    return policySets;
  }

  /** Returns the number of rules in the newest user policy set. */
  public int userRuleCount() {
    return userRuleCount;
  }

  /** Returns why this node cannot use the configured policies, or null if it can. */
  public String policyProblem() {
    return policyProblem;
  }

  /** Records that a client requested this node's shutdown. */
  public void leave() {
    leaving = true;
  }

  /** Returns whether a client requested this node's shutdown. */
  public boolean leaving() {
    return leaving;
  }

  /** Returns the member list of a CIB, or that of this node's own file if the CIB has none. */
  public Members members(Element cib) {
    return Members.of(cib).orElseGet(settings::members);
  }

  /**
   * Adopts the members and voters of a committed CIB.
   *
   * @return whether the member list changed
   */
  public boolean adopt(Element cib, DocumentOrder order) {
    votes.expect(members(cib), voters(cib));
    wasMember |= isMember();
    return changed(known.learn(members(cib), order));
  }

  /**
   * Adopts another member's member list if it is newer.
   *
   * @return whether the other member's list is older than this one's
   */
  public boolean learn(MemberMessage.Hello hello) {
    changed(known.learn(hello));
    return hello.document() != null && hello.document().compareTo(known.order()) < 0;
  }

  private boolean changed(boolean others) {
    if (others) {
      see(inTouch);
      out.add(new MemberOutput.KnowMembers(known.members()));
      broadcastHello(); // also notifies members that were removed
    }
    return others;
  }

  /**
   * Returns whether the local configuration lists this node as a member. A non-member does not
   * start elections.
   */
  public boolean isMember() {
    return votes.members().all().containsKey(node());
  }

  /** Whether this member has no vote because its disk was empty or restored from a backup. */
  public boolean isRecovering() {
    return disk.durable().recovering();
  }

  /** Returns whether this node used to be a member and has been removed. */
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
            .set("validate-with", SchemaUpgrade.LATEST_SCHEMA)
            .set("admin_epoch", "0")
            .set("epoch", "0")
            .set("num_updates", "0");
    Element configuration = cib.add(new Element("configuration"));
    List.of("crm_config", "nodes", "resources", "constraints")
        .forEach(section -> configuration.add(new Element(section)));
    return cib;
  }

  /** Returns the voters defined by a CIB. */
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

  /** Returns the cluster options in a CIB, evaluated at the time of this step. */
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

  /** Dispatches a fencing action to the local fencer. */
  public void fence(FenceNode order) {
    fence(order, null);
  }

  /**
   * Dispatches a fencing action using the devices of a proposed CIB, or of the stored CIB if null.
   */
  public void fence(FenceNode order, Element proposed) {
    fencings.add(new StartedFencing(order, instances.get(order.request().target())));
    out.add(new MemberOutput.Fence(order, proposed));
  }

  /**
   * Records that a fencing executed by this node has completed.
   *
   * @return the instance that was targeted; null if unknown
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

  /** Returns a new number for a request to the node service. */
  public long nextRequest() {
    return ++questions;
  }

  /**
   * Checks whether this node can use the given policies.
   *
   * @param policies the policies element from a configuration
   * @param whenKnown receives the reason if it cannot, or null if it can
   */
  public void checkPolicies(Element policies, Consumer<String> whenKnown) {
    long question = nextRequest();
    policyChecks.put(question, whenKnown);
    out.add(new MemberOutput.CheckPolicies(question, policies));
  }

  /** Handles the result of a policy check. */
  public void handlePoliciesChecked(MemberInput.PoliciesChecked answer) {
    Consumer<String> whenKnown = policyChecks.remove(answer.question());
    if (whenKnown != null) {
      whenKnown.accept(answer.problem());
    }
  }

  /** Sends {@code Hello} to all nodes. */
  public void broadcastHello() {
    out.broadcast(hello());
  }

  /** Sends {@code Hello} to the given nodes. */
  public void broadcastHello(Collection<String> some) {
    out.sendAll(some, hello());
  }

  private MemberMessage.Hello hello() {
    return new MemberMessage.Hello(
        settings.instance(), disk.promised(), known.order(), known.members().text());
  }

  /**
   * Returns the remainder of {@code dc-deadtime}, the grace period for other nodes to start, in ms
   * (L-2).
   */
  public long remainingDeadtimeMs() {
    long deadtimeMs = options(disk.durable().cib()).durationMs("dc-deadtime", DEADTIME_MS);
    return Math.max(0, startedMs + deadtimeMs - nowMs);
  }

  /** Returns whether these voters form a quorum; always false if this member is isolated. */
  public boolean quorate(Collection<String> present) {
    return !cutOff && votes.quorate(present);
  }

  /** Like {@link #quorate}, but does not record that all members were seen together. */
  public boolean enough(Collection<String> present) {
    return !cutOff && votes.enough(present);
  }

  /**
   * Returns whether this node cannot be running anything dispatched by a leader, as after startup.
   */
  public boolean runsNothing() {
    return status.epoch() == 0 && underWay.isEmpty();
  }

  /** Updates the view from the names of all connected nodes. */
  public void see(List<String> names) {
    inTouch = names;
    view = names.stream().filter(this::votes).toList();
    executors = names.stream().filter(name -> !votes(name)).toList();
  }

  /** Returns whether a node is a member rather than an executor. */
  public boolean votes(String name) {
    return name.equals(node()) || known.has(name);
  }

  /** Returns the connected members other than this one. */
  public List<String> others() {
    return view.stream().filter(name -> !name.equals(node())).toList();
  }

  /** Returns the highest epoch that this member has promised or seen. */
  public long highestEpoch() {
    return highestEpoch;
  }

  /** Records an epoch, so that this member's later vote requests use a higher one. */
  public void observeEpoch(long epoch) {
    highestEpoch = Math.max(highestEpoch, epoch);
  }

  /**
   * Returns an epoch that is higher than any this member has seen and that no other member can use.
   */
  public long nextEpoch() {
    return (highestEpoch / Members.RANK_LIMIT + 1) * Members.RANK_LIMIT
        + votes.members().rank(node());
  }
}
