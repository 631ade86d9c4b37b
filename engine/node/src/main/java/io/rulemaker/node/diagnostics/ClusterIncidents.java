package io.rulemaker.node.diagnostics;

import io.rulemaker.analysis.history.IncidentFinder;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.Incidents;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.membership.Command.GetIncidents;
import io.rulemaker.membership.Reply;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Completes the incidents of this member with those of the connected members, because a member
 * records nothing while it is down or isolated. Thread-safe.
 */
@NullMarked
public final class ClusterIncidents {
  /** How long the lists of the other members are reused, because open consoles keep asking. */
  private static final long REUSE_MS = 10_000;

  private final Function<GetIncidents, Reply> local;
  private final Peers peers;
  private final LongSupplier monotonicMs;
  private @Nullable Lists lists;

  /** The other members. */
  public interface Peers {
    /** Returns the number of members, including this one. */
    int memberCount();

    /** Returns the other members that are connected. */
    Set<String> connected();

    /** Asks a member for its own records. If it does not respond soon, the reply is a refusal. */
    CompletableFuture<Reply> ask(String member, GetIncidents request);
  }

  private record Lists(Set<String> members, long askedMs, CompletableFuture<List<Reply>> replies) {}

  /** Creates the service; {@code local} answers from the records of this member. */
  public ClusterIncidents(
      Function<GetIncidents, Reply> local, Peers peers, LongSupplier monotonicMs) {
    this.local = local;
    this.peers = peers;
    this.monotonicMs = monotonicMs;
  }

  /** Answers another member. A list omits the timeline, which is large and is not merged. */
  public Reply answerPeer(GetIncidents request) {
    Reply reply = local.apply(request);
    Incidents own = incidentsIn(reply).orElse(null);
    if (request.incident() != null || own == null) {
      return reply;
    }
    Timeline none = new Timeline(0, 0, List.of(), List.of(), List.of());
    return new Reply.Analyzed(new Incidents(none, own.incidents()));
  }

  /** Answers a client. */
  public CompletableFuture<Reply> query(GetIncidents request) {
    Reply own = local.apply(request);
    if (request.incident() == null) {
      return peerLists(request).thenApply(others -> merge(own, others));
    }
    if (isConclusive(own)) {
      return CompletableFuture.completedFuture(own);
    }
    return askAll(peers.connected(), request).thenApply(others -> best(own, others));
  }

  private synchronized CompletableFuture<List<Reply>> peerLists(GetIncidents request) {
    Set<String> connected = peers.connected();
    long nowMs = monotonicMs.getAsLong();
    if (lists == null || !lists.members.equals(connected) || nowMs - lists.askedMs > REUSE_MS) {
      lists = new Lists(connected, nowMs, askAll(connected, request));
    }
    return lists.replies;
  }

  private CompletableFuture<List<Reply>> askAll(Set<String> members, GetIncidents request) {
    List<CompletableFuture<Reply>> all =
        members.stream().sorted().map(member -> peers.ask(member, request)).toList();
    return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))
        .thenApply(done -> all.stream().map(CompletableFuture::join).toList());
  }

  /** Prefers a report without gaps, and then this member's own. */
  private static Reply best(Reply own, List<Reply> others) {
    return Stream.concat(
            others.stream().filter(ClusterIncidents::isConclusive),
            Stream.concat(Stream.of(own), others.stream()))
        .filter(Reply.Analyzed.class::isInstance)
        .findFirst()
        .orElse(own);
  }

  private Reply merge(Reply reply, List<Reply> replies) {
    Incidents own = incidentsIn(reply).orElse(null);
    if (own == null) {
      return reply;
    }
    List<Incidents> others = replies.stream().flatMap(each -> incidentsIn(each).stream()).toList();
    Map<String, Incident> byId = new TreeMap<>(Comparator.reverseOrder());
    List<Incidents> all = Stream.concat(Stream.of(own), others.stream()).toList();
    List<Incident> foreign =
        others.stream()
            .flatMap(each -> each.incidents().stream())
            .filter(each -> !isRefuted(each, all))
            .toList();
    own.incidents().stream()
        .filter(each -> !isRefuted(each, all) && !isSuperseded(each, own, foreign))
        .forEach(each -> byId.put(each.id(), each));
    for (Incident incident : foreign) {
      if (!hasGaps(incident)) {
        byId.merge(incident.id(), incident, (known, other) -> hasGaps(known) ? other : known);
      }
    }
    // What an isolated member saw of an incident is no further incident.
    for (Incident incident : foreign) {
      if (hasGaps(incident) && !overlaps(incident, byId.values())) {
        byId.putIfAbsent(incident.id(), incident);
      }
    }
    List<String> warnings = new ArrayList<>(own.warnings());
    int members = peers.memberCount();
    // A majority includes a member of every earlier majority.
    boolean complete = 2 * (others.size() + 1) > members;
    if (!complete) {
      warnings.add(
          "Only %s of %s members responded, so incidents may be missing."
              .formatted(others.size() + 1, members));
    }
    List<Incident> ongoingFirst =
        byId.values().stream().sorted(Comparator.comparing(each -> !each.ongoing())).toList();
    long sinceMs = complete && !others.isEmpty() ? 0 : own.sinceMs();
    return new Reply.Analyzed(new Incidents(own.timeline(), ongoingFirst, sinceMs, warnings));
  }

  /**
   * Returns whether a member has mistaken its own absence for an outage. A real one ends with a
   * quorum, so a majority cannot lack a record of it.
   */
  private boolean isRefuted(Incident incident, List<Incidents> members) {
    long middleMs = (incident.fromMs() + incident.toMs()) / 2;
    long unaware =
        members.stream()
            .filter(member -> member.sinceMs() <= incident.fromMs())
            .filter(
                member ->
                    member.incidents().stream()
                        .noneMatch(each -> each.fromMs() <= middleMs && middleMs <= each.toMs()))
            .count();
    return IncidentFinder.isInferred(incident) && 2 * unaware > peers.memberCount();
  }

  /** Returns whether this member saw part of an incident that only others have recorded whole. */
  private static boolean isSuperseded(Incident incident, Incidents own, List<Incident> foreign) {
    List<Incident> whole =
        foreign.stream()
            .filter(other -> !hasGaps(other) && (other.ongoing() || !incident.ongoing()))
            .filter(
                other -> own.incidents().stream().noneMatch(each -> each.id().equals(other.id())))
            .toList();
    return hasGaps(incident) && overlaps(incident, whole);
  }

  private static boolean overlaps(Incident incident, Collection<Incident> others) {
    return others.stream()
        .anyMatch(other -> other.fromMs() <= incident.toMs() && incident.fromMs() <= other.toMs());
  }

  private static boolean hasGaps(Incident incident) {
    return !incident.unknown().isEmpty();
  }

  private static boolean isConclusive(Reply reply) {
    return reply instanceof Reply.Analyzed
        && incidentsIn(reply).stream()
            .flatMap(each -> each.incidents().stream())
            .noneMatch(ClusterIncidents::hasGaps);
  }

  private static Optional<Incidents> incidentsIn(Reply reply) {
    return reply instanceof Reply.Analyzed analyzed && analyzed.result() instanceof Incidents found
        ? Optional.of(found)
        : Optional.empty();
  }
}
