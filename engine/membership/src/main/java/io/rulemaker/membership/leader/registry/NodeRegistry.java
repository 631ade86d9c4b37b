package io.rulemaker.membership.leader.registry;

import io.rulemaker.controller.Event.MembershipChanged;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.Hold;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.MemberMessage.FetchResponse;
import io.rulemaker.membership.NodeRecord;
import io.rulemaker.membership.NodeRecord.State;
import io.rulemaker.membership.NodeRecords;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.election.Takeover;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.lease.CommittedCib;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.scheduler.model.Holder.Contact;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Holds the leader's current {@link NodeRecord}s, and changes them together with the {@link
 * ExclusionGuard}. The next leader obtains the committed records from a member of the quorum, so it
 * knows which nodes to fence even if every copy of the status was lost.
 */
public final class NodeRegistry {
  private final LocalNode self;
  private final MemberView view;
  private final Quorum quorum;
  private final Term term;
  private final CommittedCib committed;
  private final LeaderController control;
  private final LeaveRequestTracker leaveRequests;
  private final ExclusionGuard guard;
  private final AwaitedExecutors awaited;
  private final Map<String, NodeRecord> records;

  /**
   * The instances that a stored record may list as up, but that have stopped cleanly, by member.
   */
  private final Map<String, String> stopped = new TreeMap<>();

  /** The nodes that a device has fenced in this term, and that may therefore still be running. */
  private final Set<String> fenced = new HashSet<>();

  /** Whether this term has had quorum, so that its records are known to be the newest. */
  private boolean recordsApplied;

  /** The monotonic time at which a member was last confirmed down in this term, in ms. */
  private long memberDownMs = Long.MIN_VALUE;

  public NodeRegistry(
      MemberContext member,
      Term term,
      CommittedCib committed,
      LeaderController control,
      Takeover start) {
    this.self = member.self();
    this.view = member.view();
    this.quorum = member.quorum();
    this.term = term;
    this.committed = committed;
    this.control = control;

    this.leaveRequests = new LeaveRequestTracker(member, term, committed, control);
    this.guard = new ExclusionGuard();
    self.tables().addForTerm(fenced);
    this.records = new TreeMap<>(committed.nodes().all());
    inherit(start, member.witness().confirmsStopAfter(committed.document()));
    this.awaited = new AwaitedExecutors(member, term, control, guard, start);
    List<Hold> own = member.localActions().holdings().all();
    admit(self.name(), self.instance(), member.localReports().last(), own);
    start.votes().forEach(this::admit);
  }

  private void inherit(Takeover start, boolean allDown) {
    Set<String> stops = start.stoppedInstances();
    committed
        .nodes()
        .all()
        .forEach(
            (node, known) -> {
              if (known.mayRun() && view.isMember(node) && isDownDurable()) {
                if (stops.contains(known.instance())) {
                  recordLeft(node, List.of());
                } else if (allDown) {
                  change(node, NodeRecord::confirmedDown); // An idle instance may still rejoin.
                }
              }
              guard.recordLeft(
                  node,
                  known.leftRunning().stream()
                      .map(each -> Hold.possible(each.resource(), null, each.promoted()))
                      .toList());
            });
    start.assumedDown().forEach(this::assumeDown);
    forgetUnprovableStates();
    for (String node : start.unconfirmedNodes()) {
      guard.recordLost(node); // Until this term has quorum, its records may be outdated.
      change(node, known -> known.state() == State.DOWN ? known : known.lost());
    }
  }

  /** Returns whether a node that is down can activate nothing without a commit by a quorum. */
  private boolean isDownDurable() {
    return !quorum.counter().usesTwoNodeQuorum()
        && self.options(committed.cib()).fencingEnabled()
        && !quorum.isIgnoredBy(committed.cib());
  }

  private void forgetUnprovableStates() {
    records.replaceAll(
        (node, known) ->
            known.state() == State.DOWN && !isDownDurable() ? known.forgotten() : known);
  }

  void change(String node, UnaryOperator<NodeRecord> transition) {
    records.put(node, transition.apply(recordOf(node)));
  }

  /** Returns the current record of a node, which may not be committed yet. */
  public NodeRecord recordOf(String node) {
    return records.getOrDefault(node, NodeRecord.NONE);
  }

  /** Returns the current records. Call {@link #forgetObsolete} before storing them. */
  public NodeRecords records() {
    return new NodeRecords(records);
  }

  public RecordVersions versionsOf(String node) {
    return new RecordVersions(
        recordOf(node),
        committed.recordsOf(node).toList(),
        new RecordVersions.Commit(
            term.quorate(), committed.isWrittenIn(term), quorum.counter().usesTwoNodeQuorum()));
  }

  /** Forgets what no CIB may store. Executors that are down need no record, unless fenced. */
  public void forgetObsolete() {
    records
        .keySet()
        .removeIf(
            node ->
                !view.isMember(node)
                    && guard.contact(node) == null
                    && !(recordOf(node).fenced()
                        && (control.mayUnfence() || control.isRemote(node))));
    forgetUnprovableStates();
  }

  /** Returns whether no future leader can unfence an incarnation that this leader has fenced. */
  public boolean areFencingsRecorded() {
    return !control.mayUnfence()
        || fenced.stream().map(this::versionsOf).allMatch(RecordVersions::isFencingRecorded);
  }

  public void forgetCommittedStops() {
    stopped.keySet().removeIf(node -> versionsOf(node).isLeaveRecorded());
  }

  /** Returns the value of {@link StatusReplica#STOPS}; null if all stops are committed. */
  public @Nullable String uncommittedStops() {
    return stopped.isEmpty() ? null : String.join(" ", stopped.values());
  }

  public ExclusionGuard guard() {
    return guard;
  }

  public AwaitedExecutors awaited() {
    return awaited;
  }

  /** Records what a member that has become a follower may be running. */
  public void admit(String node, FetchResponse state) {
    admit(node, state.vote().instance(), state.lastReport(), state.holds());
  }

  /** Records that a node accepts this leader's actions; see {@link ExclusionGuard#admit}. */
  public void admit(String node, String instance, long lastReport, List<Hold> holds) {
    change(node, known -> known.joined(instance));
    guard.admit(node, instance, lastReport, holds);
  }

  /** Records that a node is unreachable, and may be running anything. */
  public void recordLost(String node) {
    change(node, NodeRecord::lost);
    guard.recordLost(node);
  }

  /**
   * Records a node's own announcement that it leaves the given resources running. Without any, its
   * instance never activates a resource again. Nothing else may be published as a stop.
   */
  public void recordLeft(String node, List<Hold> holds) {
    recordLeftRunning(node, holds);
    String listed = committed.nodes().get(node).instance();
    if (holds.isEmpty() && view.isMember(node) && listed != null) {
      stopped.put(node, listed);
    }
  }

  private void recordLeftRunning(String node, List<Hold> holds) {
    guard.recordLeft(node, holds);
    change(node, known -> known.left(Set.copyOf(guard.holdersOn(node))));
  }

  /** Releases an instance on an operator's word, because its node cannot be probed. */
  public void release(String node, String instance) {
    guard.release(node, instance);
    if (guard.contact(node) == Contact.LEFT) {
      recordLeftRunning(node, guard.holds(node));
    }
  }

  /** Makes the first event with quorum report the absent nodes whose record is down. */
  public MembershipChanged withDownNodes(MembershipChanged change) {
    if (recordsApplied || !change.quorate() || !term.quorate()) {
      return change;
    }
    List<String> lost = new ArrayList<>(change.lost());
    Set<String> left = new LinkedHashSet<>(change.left());
    recordsApplied = true;
    for (String node : records().names(State.DOWN)) {
      if (!term.followers().has(node)) {
        guard.release(node);
        if (lost.remove(node) || !isExpectedDown(node)) {
          left.add(node);
        }
      }
    }
    return new MembershipChanged(
        change.leader(), change.joined(), lost, List.copyOf(left), true, change.histories());
  }

  private boolean isExpectedDown(String node) {
    return NodeState.of(control.cib(), node).isExpectedDown();
  }

  public LeaveRequestTracker leaveRequests() {
    return leaveRequests;
  }

  /**
   * Without fencing, forgets the lost nodes that were deleted, which nothing else would release.
   */
  public void forgetDeletedNodes() {
    for (String node : control.fences() ? List.<String>of() : guard.nodes(Contact.LOST)) {
      if (!view.isMember(node) && control.nodeNamed(node) == null) {
        assumeDown(node);
      }
    }
  }

  public Peers peers() {
    return new Peers(
        quorum.counter(),
        self.name(),
        term.followers().names(),
        term.followers().respondedSince(memberDownMs),
        node -> isExpectedDown(node) && guard.contact(node) != Contact.LOST);
  }

  boolean areRecordsApplied() {
    return recordsApplied;
  }

  /**
   * Returns whether a node may be running resources: it is a member, or an executor that has been
   * connected and is not known to be down. An entry in the configuration is not sufficient, because
   * the machine that it names may belong to another cluster.
   */
  public boolean mayRunResources(String name) {
    return view.isMember(name)
        || guard.contact(name) != null
        || committed.nodes().get(name).mayRun();
  }

  /** Records that a fencing or an operator has confirmed that a node is down. */
  public void recordDown(String node, FencingResult proof) {
    boolean byDevice = proof.device() != null && !proof.byWatchdog();
    change(node, byDevice ? NodeRecord::fencedByDevice : NodeRecord::confirmedDown);
    view.learnFencing(node, recordOf(node));
    if (byDevice) {
      fenced.add(node);
    } else {
      fenced.remove(node);
    }
    guard.release(node);
    if (view.isMember(node)) {
      memberDownMs = self.nowMs();
    }
  }

  /** Treats a node as down without proof, as {@code startup-fencing=false} requests. */
  public void assumeDown(String node) {
    change(node, NodeRecord::forgotten);
    guard.release(node);
  }
}
