package io.rulemaker.membership.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect.FenceNode;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.scheduler.model.Holder;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each row lists the facts that differ from a healthy cluster: {@code +} adds one, and {@code -}
 * removes one. Actions run on {@code a}, and a live migration moves to {@code b}.
 */
class DispatchDeciderTest {
  private static final TransitionKey KEY = new TransitionKey(1, 1, 0, "test");

  @ParameterizedTest(name = "{0} with {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          start   | ''                                      | Send
          start   | +a.BEING_FENCED                         | Wait.FENCING
          stop    | +a.BEING_FENCED                         | Send
          start   | +b.BEING_FENCED                         | Send
          start   | -a.RECORDED                             | Wait.COMMIT
          stop    | -a.RECORDED                             | Wait.COMMIT
          start   | -a.RECORDED -FENCING_ENABLED            | Send
          start   | -FENCINGS_RECORDED                      | Wait.COMMIT
          stop    | -FENCINGS_RECORDED                      | Send
          promote | -a.PROMISE_HOLDS                        | Wait.COMMIT
          promote | -a.PROMISE_HOLDS -FENCING_ENABLED       | Wait.COMMIT
          demote  | -a.PROMISE_HOLDS                        | Send
          monitor | -a.REGISTERED                           | Wait.NODE
          start   | -a.REGISTERED -a.RECORDED               | Wait.COMMIT
          start   | -a.RECORDED +a.BEING_FENCED             | Wait.FENCING
          start   | +HELD                                   | Excluded
          start   | +HELD +IGNORES_QUORUM -QUORATE          | Excluded
          stop    | -QUORATE -a.RECORDED                    | Send
          start   | -QUORATE                                | Send
          start   | -QUORATE -a.RECORDED                    | NoQuorum
          start   | -QUORATE -a.PROMISE_HOLDS               | NoQuorum
          start   | -QUORATE +FENCES_WITHOUT_QUORUM         | NoQuorum
          start   | +FENCES_WITHOUT_QUORUM                  | Send
          start   | -QUORATE -a.RECORDED +IGNORES_QUORUM    | Send
          start   | -QUORATE -a.REGISTERED +IGNORES_QUORUM  | Wait.NODE
          """)
  void decidesOperation(String task, String differences, String verdict) {
    assertEquals(verdict, nameOf(decider(differences).decide(operation(task, Map.of()))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                         | Reserve
          +RESERVING                 | Wait.NODE
          +RESERVED                  | Send
          +NOT_RESERVED              | ReservationFailed
          +HELD                      | Excluded
          +HELD +RESERVED            | Excluded
          +RESERVED +b.BEING_FENCED  | Wait.FENCING
          +RESERVED -b.RECORDED      | Wait.COMMIT
          +RESERVED -b.PROMISE_HOLDS | Wait.COMMIT
          """)
  void decidesLiveMigration(String differences, String verdict) {
    var migration = operation("migrate_to", Map.of("migrate_source", "a", "migrate_target", "b"));

    assertEquals(verdict, nameOf(decider(differences).decide(migration)));
  }

  @ParameterizedTest(name = "{0} with {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          reboot | -a.ADMITTED                                       | Send
          reboot | -a.MAY_RUN_RESOURCES                              | Skip.FOREIGN
          reboot | +ISOLATED                                         | Skip.ISOLATED
          reboot | +ISOLATED +a.LEADER                               | Send
          reboot | -QUORATE +FENCES_WITHOUT_QUORUM                   | Skip.QUORUM_DELAYED
          reboot | -QUORATE +FENCES_WITHOUT_QUORUM -QUORUM_CONNECTED | Send
          reboot | +FENCES_WITHOUT_QUORUM                            | Send
          off    | +a.MAY_YET_BE_FENCED -a.RECORDED                  | Send
          on     | ''                                                | Send
          on     | -a.ADMITTED                                       | Skip.DISCONNECTED
          on     | +ISOLATED                                         | Skip.ISOLATED
          on     | +a.MAY_YET_BE_FENCED                              | Wait.FENCING
          on     | -a.RECORDED                                       | Wait.COMMIT
          on     | -SOLE_WRITER                                      | Wait.COMMIT
          on     | +a.SHARES_RESOURCES                               | Send
          on     | +a.SHARES_RESOURCES +IGNORES_QUORUM               | Skip.RECOVERED_ELSEWHERE
          on     | -QUORATE                                          | Skip.NO_QUORUM
          on     | -QUORATE -a.RECORDED +a.HOLDS_RESOURCES           | Skip.NO_QUORUM
          on     | -QUORATE -a.RECORDED                              | Send
          """)
  void decidesFencing(String action, String differences, String verdict) {
    FenceNode fencing = new FenceNode(KEY, 1, new FencingRequest("a", action, 60_000, 0, 0));

    assertEquals(verdict, nameOf(decider(differences).decide(fencing)));
  }

  @Test
  void refusalNamesTheHolders() {
    PerformOperation start = operation("start", Map.of());

    var refusal = (Verdict.Excluded) decider("+HELD").checkExclusion(start);

    assertEquals(
        "refused start of db on a: possibly active on c (admitted)",
        refusal.describe(start.request()));
  }

  private static PerformOperation operation(String task, Map<String, String> meta) {
    AgentId agent = new AgentId("ocf", "heartbeat", "Dummy");
    return new PerformOperation(
        KEY, 1, "a", new OperationRequest("db", agent, task, 0, "a", Map.of(), meta, 20_000, 0));
  }

  private static String nameOf(Verdict verdict) {
    String type = verdict.getClass().getSimpleName();
    return verdict instanceof Enum<?> constant ? type + "." + constant.name() : type;
  }

  private static DispatchDecider decider(String differences) {
    Set<String> facts =
        new HashSet<>(
            List.of(
                "QUORATE",
                "QUORUM_CONNECTED",
                "FENCING_ENABLED",
                "SOLE_WRITER",
                "FENCINGS_RECORDED"));
    Stream.of("MAY_RUN_RESOURCES", "REGISTERED", "ADMITTED", "RECORDED", "PROMISE_HOLDS")
        .forEach(fact -> facts.addAll(List.of("a." + fact, "b." + fact)));
    Stream.of(differences.split(" ", -1))
        .filter(word -> !word.isEmpty())
        .forEach(
            word -> {
              String fact = word.substring(1);
              boolean changed = word.startsWith("+") ? facts.add(fact) : facts.remove(fact);
              assertTrue(changed, word + " is no difference");
            });
    return new DispatchDecider(new ListedFacts(facts));
  }

  private record ListedFacts(Set<String> facts) implements DispatchFacts {
    @Override
    public boolean is(PartitionFact fact) {
      return facts.contains(fact.name());
    }

    @Override
    public boolean is(String node, NodeFact fact) {
      return facts.contains(node + "." + fact.name());
    }

    @Override
    public boolean isReservationPending(OperationRequest migration) {
      return facts.contains("RESERVING");
    }

    @Override
    public Optional<OperationResult> reservationFor(OperationRequest migration) {
      return facts.contains("RESERVED") || facts.contains("NOT_RESERVED")
          ? Optional.of(OperationResult.done(facts.contains("RESERVED") ? 0 : 1))
          : Optional.empty();
    }

    @Override
    public Set<Holder> obstacles(String node, OperationRequest request) {
      return facts.contains("HELD") ? Set.of(Holder.connected("c", "db")) : Set.of();
    }
  }
}
