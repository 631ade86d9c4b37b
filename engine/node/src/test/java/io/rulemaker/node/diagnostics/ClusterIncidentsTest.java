package io.rulemaker.node.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.Incidents;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.membership.Command.GetIncidents;
import io.rulemaker.membership.Reply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests the incidents that n1 reports in a cluster of three members. */
class ClusterIncidentsTest implements ClusterIncidents.Peers {
  private static final Reply REFUSED = new Reply.Refused(Reply.Kind.INVALID, "not found");

  /** The records of each member. A member without an entry does not respond. */
  private final Map<String, List<Incident>> records = new HashMap<>(Map.of("n1", List.of()));

  private Set<String> connected = Set.of("n2", "n3");
  private long nowMs;
  private final ClusterIncidents incidents =
      new ClusterIncidents(request -> answer("n1", request), this, () -> nowMs);

  @Override
  public int memberCount() {
    return 3;
  }

  @Override
  public Set<String> connected() {
    return connected;
  }

  @Override
  public CompletableFuture<Reply> ask(String member, GetIncidents request) {
    return CompletableFuture.completedFuture(answer(member, request));
  }

  private Reply answer(String member, GetIncidents request) {
    List<Incident> found =
        records.getOrDefault(member, List.of()).stream()
            .filter(each -> request.incident() == null || each.id().equals(request.incident()))
            .toList();
    Timeline timeline = new Timeline(0, 0, List.of(), List.of(), List.of());
    return !records.containsKey(member) || (found.isEmpty() && request.incident() != null)
        ? REFUSED
        : new Reply.Analyzed(new Incidents(timeline, found, 5, List.of()));
  }

  /** Returns an incident of 20 s, in which the state of a service was known or unknown. */
  private static Incident incident(int second, String summary, boolean observed) {
    long fromMs = second * 1000L;
    long toMs = fromMs + 20_000;
    List<Incident.Interruption> gap =
        List.of(new Incident.Interruption("web", "n1", "n2", fromMs, fromMs, toMs));
    return new Incident(
        Incident.idAt(fromMs),
        fromMs,
        toMs,
        "",
        summary,
        List.of(),
        observed ? gap : List.of(),
        observed ? List.of() : gap,
        List.of(),
        "",
        "",
        null);
  }

  private Incidents query(String id) {
    Reply reply = incidents.query(new GetIncidents(id)).join();
    return (Incidents) assertInstanceOf(Reply.Analyzed.class, reply).result();
  }

  private List<String> summaries(String id) {
    return query(id).incidents().stream().map(Incident::summary).toList();
  }

  @Test
  void includesWhatHappenedWhileThisMemberWasDown() {
    records.put("n1", List.of(incident(0, "first", true)));
    records.put("n2", List.of(incident(0, "first", true), incident(100, "missed", true)));

    assertEquals(List.of("missed", "first"), summaries(null));
    assertEquals(List.of(), query(null).warnings());
    assertEquals(List.of("missed"), summaries(Incident.idAt(100_000)));
    assertEquals(REFUSED, incidents.query(new GetIncidents("none")).join());
  }

  @Test
  void omitsOutageThatAnAbsentMemberInferredAndMajorityDidNotSee() {
    String inferred = "this member was down or had no leader";
    records.put("n1", List.of(incident(100, inferred, true), incident(200, inferred, true)));
    records.put("n2", List.of(incident(201, inferred, true)));
    records.put("n3", List.of());

    assertEquals(
        List.of(Incident.idAt(201_000), Incident.idAt(200_000)),
        query(null).incidents().stream().map(Incident::id).toList());
  }

  @Test
  void prefersTheReportOfAMemberThatSawAllOfAnIncident() {
    records.put("n1", List.of(incident(0, "partial", false)));
    records.put("n3", List.of(incident(0, "whole", true)));

    assertEquals(List.of("whole"), summaries(null));
    assertEquals(List.of("whole"), summaries(Incident.idAt(0)));
  }

  @Test
  void omitsAnotherMembersPartialViewOfAKnownIncident() {
    records.put("n1", List.of(incident(0, "n2 was lost", true)));
    records.put("n2", List.of(incident(1, "n1 was lost", false), incident(99, "alone", false)));

    assertEquals(List.of("alone", "n2 was lost"), summaries(null));
  }

  @Test
  void warnsUnlessAMajorityResponds() {
    assertEquals(
        List.of("Only 1 of 3 members responded, so incidents may be missing."),
        query(null).warnings());
  }

  @Test
  void asksAgainAfterAWhileAndWhenAMemberConnects() {
    connected = Set.of("n2");
    records.put("n2", List.of());
    assertEquals(List.of(), summaries(null));

    records.put("n2", List.of(incident(0, "a", true)));
    assertEquals(List.of(), summaries(null));
    nowMs += 11_000;
    assertEquals(List.of("a"), summaries(null));

    records.put("n3", List.of(incident(100, "b", true)));
    connected = Set.of("n2", "n3");
    assertEquals(List.of("b", "a"), summaries(null));
  }

  @Test
  void omitsItsOwnPartialViewOfAnIncidentThatAnotherMemberSaw() {
    records.put("n1", List.of(incident(1, "n2 was lost", false), incident(99, "alone", false)));
    records.put("n2", List.of(incident(0, "n1 was lost", true)));
    assertEquals(List.of("alone", "n1 was lost"), summaries(null));
  }
}
