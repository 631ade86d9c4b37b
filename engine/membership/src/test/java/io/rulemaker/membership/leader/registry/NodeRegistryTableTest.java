package io.rulemaker.membership.leader.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.Hold;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.MemberSettings;
import io.rulemaker.membership.NodeRecord.State;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.election.Candidacy;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.voter.Member;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.model.Holder.Contact;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that each event changes a node's record and its entry in the guard together. */
class NodeRegistryTableTest {
  private static final List<Hold> DB = List.of(Hold.possible("db", null, false));

  private final MemberContext member =
      MemberContext.create(
          new MemberSettings(
              "a", "demo", QuorumCounter.Settings.majorityOf(Set.of("a", "b", "c")), 1_000, "a-1"),
          PolicySet.builtIn(),
          new MemberDocument(0, 0, Member.emptyCib()));
  private final NodeRegistry registry =
      LeaderContext.create(member, new Candidacy(member).begin(List.of())).registry();

  private record Expected(State state, @Nullable Contact contact, int holds, boolean fenced) {}

  private static Arguments row(String event, Consumer<NodeRegistry> change, Expected expected) {
    return argumentSet(event, change, expected);
  }

  private static FencingResult doneBy(@Nullable String device) {
    return new FencingResult(FencingResult.Outcome.DONE, "", device);
  }

  static Stream<Arguments> events() {
    Expected down = new Expected(State.DOWN, null, 0, false);
    return Stream.of(
        row("nothing", it -> {}, new Expected(State.MAY_RUN, Contact.ADMITTED, 1, false)),
        row("loss", it -> it.recordLost("b"), new Expected(State.MAY_RUN, Contact.LOST, 1, false)),
        row("clean stop", it -> it.recordLeft("b", List.of()), down),
        row(
            "stop that leaves db running",
            it -> it.recordLeft("b", DB),
            new Expected(State.LEFT_RUNNING, Contact.LEFT, 1, false)),
        row(
            "release of what was left running",
            it -> {
              it.recordLeft("b", DB);
              it.release("b", "db");
            },
            down),
        row(
            "release on a connected node",
            it -> it.release("b", "db"),
            new Expected(State.MAY_RUN, Contact.ADMITTED, 0, false)),
        row(
            "fencing by a device",
            it -> it.recordDown("b", doneBy("ipmi")),
            new Expected(State.DOWN, null, 0, true)),
        row("watchdog wait", it -> it.recordDown("b", doneBy(FencingResult.WATCHDOG)), down),
        row("confirmation by an operator", it -> it.recordDown("b", doneBy(null)), down),
        row("assumption", it -> it.assumeDown("b"), new Expected(State.UNKNOWN, null, 0, false)));
  }

  @ParameterizedTest
  @MethodSource("events")
  void changesRecordAndGuardOfAMemberThatRunsDb(Consumer<NodeRegistry> event, Expected expected) {
    registry.admit("b", "b-1", 0, DB);

    event.accept(registry);

    assertEquals(
        expected,
        new Expected(
            registry.recordOf("b").state(),
            registry.guard().contact("b"),
            registry.guard().holds("b").size(),
            member.view().isFenced("b", "b-1")));
  }

  @ParameterizedTest
  @CsvSource({"b, true, true", "b, false, true", "x, true, false", "x, false, true"})
  void keepsTheRecordOfEveryNodeExceptAnExecutorThatIsDown(
      String node, boolean stopped, boolean kept) {
    registry.admit(node, node + "-1", 0, List.of());
    if (stopped) {
      registry.recordLeft(node, List.of());
    } else {
      registry.recordLost(node);
    }

    registry.forgetObsolete();

    assertEquals(kept, registry.records().all().containsKey(node));
    assertEquals(kept, registry.mayRunResources(node));
  }
}
