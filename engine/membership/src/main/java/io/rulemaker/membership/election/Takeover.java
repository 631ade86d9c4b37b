package io.rulemaker.membership.election;

import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.TicketRecord;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.controller.status.NodeState.Phase;
import io.rulemaker.membership.MemberMessage.FetchResponse;
import io.rulemaker.membership.MemberMessage.NodeSnapshot;
import io.rulemaker.membership.MemberMessage.Report;
import io.rulemaker.membership.MemberMessage.ReportAck;
import io.rulemaker.membership.MemberMessage.StatusSnapshot;
import io.rulemaker.membership.NodeRecord;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.core.Reports;
import io.rulemaker.membership.status.EventReplica;
import io.rulemaker.membership.status.StatusReplica;
import io.rulemaker.membership.status.UndeliveredActions;
import io.rulemaker.scheduler.config.ClusterProperties;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The initial state of a new leader: the newest configuration among its voters, and the best copy
 * of each node's status (L-5).
 *
 * <p>A follower's status is taken from the newest copy that its previous leader produced, because
 * that leader was the last to receive the follower's reports. A follower without a status has just
 * started and is probed. For a node that is not a follower, the most recently confirmed copy is
 * used.
 */
public final class Takeover {
  private final LocalNode self;
  private final Disk disk;
  private final MemberView view;
  private final Quorum quorum;
  private final Reports localReports;
  private final Map<String, FetchResponse> votes;
  private final List<StatusSnapshot> sources = new ArrayList<>();
  private final Map<String, NodeSnapshot> absent = new LinkedHashMap<>();
  private final List<Element> histories = new ArrayList<>();
  private final List<ReportAck> acknowledgedReports = new ArrayList<>();
  private final List<String> lost = new ArrayList<>();
  private final List<String> left = new ArrayList<>();
  private final List<String> assumedDown = new ArrayList<>();
  private final MemberDocument document;
  private final boolean startupFencing;
  private final StatusSnapshot newest;
  private final List<Element> events;

  /**
   * The newest status produced by a leader with quorum, or else {@link #newest}. This is the best
   * source of executor state, because executors accept only leaders with quorum.
   */
  private final StatusSnapshot newestQuorate;

  public Takeover(MemberContext member, Election won) {
    this.self = member.self();
    this.disk = member.disk();
    this.view = member.view();
    this.quorum = member.quorum();
    this.localReports = member.localReports();
    this.votes = won.votes();
    this.document = won.newestDocument();
    this.startupFencing = self.options(document.requireCib()).flag("startup-fencing", true);
    sources.add(member.replica().copy());
    sources.addAll(won.fetchedStatuses());
    this.newest = newest(source -> true).orElseThrow();
    this.newestQuorate = newest(Takeover::isQuorate).orElse(newest);
    this.events = EventReplica.mostAuthoritative(sources);
    mergeFollower(
        self.name(),
        self.instance(),
        member.replica().term(),
        member.localActions().pendingKeys(),
        localReports.unacknowledged());
    votes.forEach(
        (node, state) ->
            mergeFollower(
                node,
                state.vote().instance(),
                state.vote().statusTerm(),
                state.pendingActions(),
                state.reports()));
    findAbsentMembers();
  }

  /** Returns the known copies of the status from earlier terms. */
  public List<StatusSnapshot> sources() {
    return sources;
  }

  /** Returns the vote and the state of each follower, by node name. */
  public Map<String, FetchResponse> votes() {
    return votes;
  }

  /** Returns the newest status copy that matches a condition. Ties go to the first copy. */
  private Optional<StatusSnapshot> newest(Predicate<StatusSnapshot> condition) {
    return sources.stream()
        .filter(condition)
        .max(
            Comparator.comparingLong(StatusSnapshot::term)
                .thenComparingLong(StatusSnapshot::number));
  }

  private static boolean isQuorate(StatusSnapshot status) {
    return Booleans.isTrue(status.root().get("have-quorum"));
  }

  /**
   * Returns whether a leader with quorum may ignore an absent member's entry in a status copy. This
   * is the case if the copy comes from a partition without quorum, the CIB does not list the member
   * as possibly active, and {@code no-quorum-policy} is not {@code ignore}. Such a member cannot
   * have started resources, so it need not be fenced.
   */
  public static boolean isIrrelevant(
      Quorum quorum, Element cib, StatusSnapshot source, String member) {
    return !isQuorate(source)
        && !quorum.metadataOf(cib).nodes().get(member).mayRun()
        && !quorum.isIgnoredBy(cib);
  }

  private void mergeFollower(
      String node,
      String instance,
      long statusTerm,
      Collection<String> pendingKeys,
      List<Report> reports) {
    StatusSnapshot best = newest(source -> source.term() == statusTerm).orElse(null);
    if (statusTerm <= 0 || best == null) {
      return;
    }
    best.node(node)
        .ifPresent(copy -> histories.add(UndeliveredActions.without(copy, pendingKeys, reports)));
    best.acknowledgements().stream()
        .filter(report -> report.node().equals(node) && report.instance().equals(instance))
        .forEach(acknowledgedReports::add);
  }

  private void findAbsentMembers() {
    for (StatusSnapshot source : sources) {
      for (NodeSnapshot copy : source.nodes()) {
        if (isRelevant(source, copy) && !follows(copy.name())) {
          absent.merge(copy.name(), copy, BinaryOperator.maxBy(NodeSnapshot.BY_CONFIRMATION));
        }
      }
    }
    absent.forEach(
        (name, copy) -> {
          if (quorum.mayHaveGainedQuorumAlone(name, newest.term())) {
            lost.add(name); // The status predates its return, and may still show it as down.
          } else if (copy.membership().hasJoined() || copy.membership().join() == Phase.PENDING) {
            (copy.membership().isExpectedDown() ? left : lost).add(name);
          }
        });
    findRegisteredNodes();
  }

  /** Returns whether the entry for an absent node in a status copy must be taken into account. */
  private boolean isRelevant(StatusSnapshot source, NodeSnapshot copy) {
    boolean irrelevant = isIrrelevant(quorum, document.requireCib(), source, copy.name());
    if (view.isMember(copy.name())) {
      return source == newestQuorate || !(isQuorate(newestQuorate) && irrelevant);
    }
    // A minority with an old configuration lists a removed member, as a member or as an executor.
    // Only an executor that is down has something worth keeping: its shutdown locks.
    return source == newestQuorate
        && (!irrelevant || (copy.membership().isExecutor() && copy.membership().isExpectedDown()));
  }

  /**
   * Classifies the nodes that the CIB lists as possibly active, regardless of what the status
   * shows. If no member has a status, the whole cluster was restarted and an unreachable node may
   * not have started yet. The startup-fencing option then determines whether that node counts as
   * lost.
   */
  private void findRegisteredNodes() {
    for (String name :
        quorum.metadataOf(document.requireCib()).nodes().names(NodeRecord.State.MAY_RUN)) {
      if (!follows(name)) {
        left.remove(name);
        List<String> category =
            view.isMember(name) && assumesMissingNodesDown() ? assumedDown : lost;
        if (!category.contains(name)) {
          category.add(name);
        }
      }
    }
  }

  /** Returns the service instances that a leader has seen stop cleanly, without a commit. */
  public Set<String> stoppedInstances() {
    return sources.stream()
        .flatMap(status -> Stream.of(status.root().get(StatusReplica.STOPS, "").split(" ")))
        .collect(Collectors.toCollection(HashSet::new));
  }

  private boolean hasStatus() {
    return sources.stream().anyMatch(source -> source.term() > 0);
  }

  /**
   * Returns the nodes that do not follow and are not known to be down, however long ago they were
   * lost.
   */
  public Set<String> unconfirmedNodes() {
    Set<String> names = new HashSet<>(lost);
    absent.forEach(
        (name, copy) -> {
          if ((view.isMember(name) || copy.membership().isExecutor())
              && copy.membership().isExpectedUp()) {
            names.add(name);
          }
        });
    return names;
  }

  /** Returns whether a missing node counts as down, as {@code startup-fencing=false} requests. */
  public boolean assumesMissingNodesDown() {
    return !hasStatus() && !startupFencing;
  }

  /**
   * Returns how long to wait for unreachable executors, in ms. If no member has a status, the whole
   * cluster was restarted. Executors may take as long to start as members, so they are then given
   * the remainder of {@code dc-deadtime}.
   */
  public long timeoutMs() {
    return hasStatus()
        ? self.lossDetectionMs()
        : Math.max(self.lossDetectionMs(), self.remainingDeadtimeMs(disk.cib()));
  }

  /** Returns the members that are assumed down only because of {@code startup-fencing=false}. */
  public List<String> assumedDown() {
    return assumedDown;
  }

  private boolean follows(String node) {
    return node.equals(self.name()) || votes.containsKey(node);
  }

  /** Returns the newest configuration, with the term in which it was written. */
  public MemberDocument document() {
    return document;
  }

  /** Returns the last known status, without the entries of followers. */
  public StatusSnapshot before() {
    return new StatusSnapshot(
        newest.term(),
        newest.number(),
        newest.root(),
        List.copyOf(absent.values()),
        null,
        List.of(),
        newest.notes(),
        fencings(),
        false,
        newest.findings(),
        events);
  }

  /** Returns the completed fencings. The newest status may be that of a node that was isolated. */
  private List<Reply.Fencing> fencings() {
    List<Reply.Fencing> merged = new ArrayList<>(newestQuorate.fencings());
    for (Reply.Fencing fencing : newest.fencings()) {
      if (!merged.contains(fencing)) {
        // Sorting would reorder the entries of leaders whose clocks differ.
        merged.add(
            (int) merged.stream().takeWhile(it -> it.atMs() <= fencing.atMs()).count(), fencing);
      }
    }
    return merged.stream().filter(fencing -> !fencing.outcome().equals("pending")).toList();
  }

  /** Returns the initial CIB for the leader's controller. */
  public Element cib() {
    Element cib = document.requireCib().copy();
    cib.children("status").forEach(Element::detach);
    StatusReplica.applyRoot(newest.root(), cib).writeTo(cib);
    Element status = cib.add(new Element("status"));
    absent.values().forEach(copy -> StatusReplica.addNode(status, copy));
    for (NodeSnapshot copy : newestQuorate.nodes()) {
      // A member that returns from a graceful shutdown has no status of its own.
      if (follows(copy.name())
          && copy.membership().join() == Phase.DOWN
          && copy.toState().holdsShutdownLocks()) {
        StatusReplica.addNode(status, copy);
      }
    }
    if (newest.tickets() != null) {
      status.add(newest.tickets().copy());
    }
    // Apply the committed tickets, because the newest status may come from a leader without quorum.
    tickets().applyTo(status);
    EventReplica.addTo(status, events);
    return cib;
  }

  /**
   * Returns the committed tickets. All grants are revoked unless a service instance that holds them
   * is part of the new partition.
   */
  public TicketRecord tickets() {
    Set<String> instances = new HashSet<>(Set.of(self.instance()));
    votes.values().forEach(state -> instances.add(state.vote().instance()));
    TicketRecord committed = quorum.metadataOf(document.requireCib()).tickets();
    TicketRecord valid = committed.expiredUnlessHeldBy(instances);
    return self.options(document.requireCib()).text(ClusterProperties.UPGRADE).isPresent()
        ? valid.suspendedSince(committed)
        : valid;
  }

  /** Returns the event that reports joined, lost and departed nodes to the controller. */
  public Event.MembershipChanged membership(boolean quorate) {
    List<String> joined = view.members().stream().filter(this::follows).toList();
    return new Event.MembershipChanged(self.name(), joined, lost, left, quorate, histories);
  }

  /** Returns the last report of each follower and executor that a leader has acknowledged. */
  public List<ReportAck> acknowledgedReports() {
    List<ReportAck> all = new ArrayList<>(acknowledgedReports);
    newestQuorate.acknowledgements().stream()
        .filter(each -> !view.isMember(each.node()))
        .forEach(all::add);
    all.add(new ReportAck(self.name(), self.instance(), localReports.acknowledged()));
    votes.forEach(
        (node, state) ->
            all.add(new ReportAck(node, state.vote().instance(), state.acknowledged())));
    return all;
  }

  /** Returns the followers, possibly including this member, that were asked to shut down. */
  public List<String> leavingFollowers() {
    List<String> leaving = new ArrayList<>(votes.keySet());
    leaving.removeIf(node -> !requireNonNull(votes.get(node)).vote().leaving());
    if (self.isLeaving()) {
      leaving.add(self.name());
    }
    return leaving;
  }

  /** Returns the reports that no leader has acknowledged yet, by follower, oldest first. */
  public Map<String, List<Report>> reports() {
    Map<String, List<Report>> reports = new LinkedHashMap<>();
    reports.put(self.name(), localReports.unacknowledged());
    votes.forEach((node, state) -> reports.put(node, state.reports()));
    return reports;
  }
}
