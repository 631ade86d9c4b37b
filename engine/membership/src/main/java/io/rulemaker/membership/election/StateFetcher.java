package io.rulemaker.membership.election;

import io.rulemaker.membership.MemberMessage.FetchRequest;
import io.rulemaker.membership.MemberMessage.FetchResponse;
import io.rulemaker.membership.MemberMessage.StatusScope;
import io.rulemaker.membership.MemberMessage.VoteResponse;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.status.StatusReplica;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Fetches the state of a candidate's voters. Each voter reports its own resources. A configuration
 * or status that the candidate lacks is requested from only one of the voters that have it, and
 * from another if it has not arrived by the next round.
 *
 * <p>At most one copy is in flight from each voter. A repeated request asks for no document, and
 * its response cannot overtake the earlier one, so it shows whether that one was lost.
 */
final class StateFetcher {
  private final Outbox out;
  private final Disk disk;
  private final StatusReplica replica;
  private final Map<String, FetchResponse> received = new LinkedHashMap<>();

  /** The requests of this round that have no response yet, by voter. */
  private final Map<String, Pending> pending = new HashMap<>();

  /** The number of the first unanswered request of an earlier round, by voter. */
  private final Map<String, Long> overdue = new HashMap<>();

  private record Pending(VoteResponse vote, FetchRequest request) {}

  StateFetcher(MemberContext member) {
    this.out = member.out();
    this.disk = member.disk();
    this.replica = member.replica();
  }

  /** Returns the voters whose state, configuration and status are all known, by name. */
  Map<String, FetchResponse> complete() {
    Map<String, FetchResponse> complete = new LinkedHashMap<>(received);
    complete.values().removeIf(state -> !hasCib(state.vote()) || !hasStatus(state.vote()));
    return complete;
  }

  /** Returns all responses. A complete voter may rely on the documents of an incomplete one. */
  Collection<FetchResponse> responses() {
    return received.values();
  }

  /** Stops relying on the requests of the last round, and asks the voters that have responded. */
  void beginRound() {
    pending.forEach((voter, open) -> overdue.putIfAbsent(voter, open.request().number()));
    pending.clear();
    fetchMissing();
  }

  void handleVote(String voter, VoteResponse vote) {
    received.computeIfPresent(
        voter, (name, state) -> isSameState(state.vote(), vote) ? state.withVote(vote) : null);
    fetch(voter, vote);
  }

  void handleResponse(String voter, FetchResponse response) {
    overdue.computeIfPresent(voter, (name, number) -> number > response.number() ? number : null);
    pending.computeIfPresent(
        voter, (name, open) -> open.request().number() > response.number() ? open : null);
    received.merge(voter, response, (one, other) -> isSuperseded(one, other) ? other : one);
    fetchMissing();
  }

  /** Returns whether a response replaces an earlier one without discarding a valid document. */
  private static boolean isSuperseded(FetchResponse known, FetchResponse next) {
    return isSameState(known.vote(), next.vote())
        ? (known.cib() == null || next.cib() != null)
            && (known.status() == null || next.status() != null)
        : next.number() >= known.number();
  }

  /** Forgets the voters that match a condition, and asks others for what they were to supply. */
  void removeIf(Predicate<String> condition) {
    received.keySet().removeIf(condition);
    pending.keySet().removeIf(condition);
    overdue.keySet().removeIf(condition);
    fetchMissing();
  }

  private void fetchMissing() {
    received.forEach((voter, state) -> fetch(voter, state.vote()));
  }

  private void fetch(String voter, VoteResponse vote) {
    FetchResponse known = received.get(voter);
    boolean cib = !hasCib(vote) && !awaitsCib(vote);
    boolean status = !hasStatus(vote) && !awaitsStatus(vote);
    if (pending.containsKey(voter) || (known != null && !cib && !status)) {
      return;
    }
    // The response replaces the previous one, so it must repeat its documents.
    cib |= known != null && known.cib() != null;
    status |= known != null && known.status() != null;
    boolean probes = overdue.containsKey(voter);
    StatusScope scope = status && !probes ? StatusScope.ALL : StatusScope.NONE;
    FetchRequest request =
        new FetchRequest(vote.term(), out.nextRequestId(), cib && !probes, scope);
    pending.put(voter, new Pending(vote, request));
    out.send(voter, request);
  }

  private boolean hasCib(VoteResponse vote) {
    return disk.version().compareTo(vote.version()) >= 0
        || responses().stream().anyMatch(it -> it.cib() != null && coversCib(it.vote(), vote));
  }

  private boolean awaitsCib(VoteResponse vote) {
    return pending.values().stream()
        .anyMatch(it -> it.request().configuration() && coversCib(it.vote(), vote));
  }

  private boolean hasStatus(VoteResponse vote) {
    return vote.statusTerm() == 0
        || (replica.term() == vote.statusTerm() && replica.number() >= vote.statusNumber())
        || responses().stream()
            .anyMatch(it -> it.status() != null && coversStatus(it.vote(), vote));
  }

  private boolean awaitsStatus(VoteResponse vote) {
    return pending.values().stream()
        .anyMatch(it -> it.request().status() == StatusScope.ALL && coversStatus(it.vote(), vote));
  }

  private static boolean coversCib(VoteResponse source, VoteResponse vote) {
    return source.version().compareTo(vote.version()) >= 0;
  }

  /** A later term does not suffice: only a voter's own leader has processed its reports. */
  private static boolean coversStatus(VoteResponse source, VoteResponse vote) {
    return source.statusTerm() == vote.statusTerm() && source.statusNumber() >= vote.statusNumber();
  }

  private static boolean isSameState(VoteResponse one, VoteResponse other) {
    return one.instance().equals(other.instance())
        && one.version().equals(other.version())
        && one.statusTerm() == other.statusTerm()
        && one.statusNumber() == other.statusNumber();
  }
}
