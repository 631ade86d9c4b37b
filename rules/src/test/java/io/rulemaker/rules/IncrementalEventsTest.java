package io.rulemaker.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.rules.event.ClusterEvent;
import io.rulemaker.rules.event.NodeJoined;
import io.rulemaker.rules.event.NodeLost;
import io.rulemaker.rules.fact.DecisionTime;
import io.rulemaker.rules.fact.NodeAttribute;
import io.rulemaker.rules.place.NodeBan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks windows and temporal operators, in a new session and in a reused one. */
class IncrementalEventsTest {
  private static final long START = 1_767_225_600;
  private static final String POLICY =
      """
      import io.rulemaker.rules.event.*;
      import io.rulemaker.rules.fact.*;
      import io.rulemaker.rules.place.*;

      rule "window" when NodeLost( $n : node ) over window:time( 60s )
      then insertLogical( new NodeBan( "window", $n, "" ) ); end

      rule "quiet" when
        NodeAttribute( $n : node )
        not NodeLost( node == $n ) over window:time( 20s )
      then insertLogical( new NodeBan( "quiet", $n, "" ) ); end

      rule "count" when
        NodeAttribute( $n : node )
        accumulate( NodeJoined( node == $n ) over window:time( 90s ); $c : count(); $c >= 2 )
      then insertLogical( new NodeBan( "count", $n, "" + $c ) ); end

      rule "length" when NodeJoined( $n : node, $t : timestamp ) over window:length( 2 )
      then insertLogical( new NodeBan( "length", $n, "" + $t ) ); end

      rule "returned" when
        $loss : NodeLost( $n : node, $t : timestamp )
        NodeJoined( node == $n, this after[ 0s, 30s ] $loss )
      then insertLogical( new NodeBan( "returned", $n, "" + $t ) ); end

      rule "overdue" when
        $loss : NodeLost( $n : node, $t : timestamp )
        not NodeJoined( node == $n, this after[ 0s, 30s ] $loss )
      then insertLogical( new NodeBan( "overdue", $n, "" + $t ) ); end

      rule "sudden" when
        $loss : NodeLost( $n : node, $t : timestamp )
        NodeAttribute( node == $n )
        not NodeJoined( node == $n, this before[ 0s, 40s ] $loss )
      then insertLogical( new NodeBan( "sudden", $n, "" + $t ) ); end
      """;

  private static PolicySet policies;

  @BeforeAll
  static void compile() throws PolicyException {
    policies =
        PolicySet.builtIn().with(UserPolicies.compile(List.of(new PolicySource("e.drl", POLICY))));
  }

  @Test
  void reportsWhenEachTimeConditionChanges() {
    IncrementalEvaluator evaluator = policies.newUserEvaluator();
    List<Object> facts =
        List.of(new NodeLost("n1", START * 1000), new NodeAttribute("n1", "a", ""));
    assertEquals(Set.of("window", "sudden"), rules(evaluator.derive(at(START, facts))));
    assertEquals((START + 20) * 1000, evaluator.nextTimerMs());
    assertEquals(
        Set.of("window", "sudden", "quiet"), rules(evaluator.derive(at(START + 20, facts))));
    assertEquals(START + 30, evaluator.nextTimerMs() / 1000);
    assertEquals(
        Set.of("window", "sudden", "quiet", "overdue"),
        rules(evaluator.derive(at(START + 31, facts))));
    assertEquals((START + 60) * 1000, evaluator.nextTimerMs());
    assertEquals(
        Set.of("sudden", "quiet", "overdue"), rules(evaluator.derive(at(START + 60, facts))));
  }

  @Test
  void reusedSessionReachesSameConclusionsAsNewSession() {
    Set<String> fired = new TreeSet<>();
    for (int seed = 0; seed < 20; seed++) {
      Random random = new Random(seed);
      IncrementalEvaluator standing = policies.newUserEvaluator();
      List<ClusterEvent> history = new ArrayList<>();
      long now = START;
      for (int step = 0; step < 40; step++) {
        now += random.nextInt(20) == 0 ? -random.nextInt(8) : random.nextInt(25);
        change(history, now, random);
        List<Object> facts = at(now, history);
        facts.add(new NodeAttribute("n" + random.nextInt(2), "a", ""));
        Collections.shuffle(facts, random);
        Conclusions expected = policies.deriveUser(facts);
        assertEquals(bans(expected), bans(standing.derive(facts)), "seed " + seed + ": " + facts);
        fired.addAll(rules(expected));
      }
    }
    assertEquals(policies.user().orElseThrow().size(), fired.size(), "only these fired: " + fired);
  }

  /** Appends events, some of which are reported late, and sometimes evicts one. */
  private static void change(List<ClusterEvent> history, long now, Random random) {
    for (int i = random.nextInt(3); i > 0; i--) {
      long timeMs = now * 1000 + random.nextInt(1000) - (random.nextInt(5) == 0 ? 15_000 : 0);
      String node = "n" + random.nextInt(2);
      history.add(random.nextBoolean() ? new NodeLost(node, timeMs) : new NodeJoined(node, timeMs));
    }
    if (history.size() > 3 && random.nextInt(10) == 0) {
      history.remove(random.nextInt(history.size()));
    }
  }

  private static List<Object> at(long time, List<?> others) {
    List<Object> facts = new ArrayList<>(others);
    facts.add(new DecisionTime(time, 0, 0, 4, 1970, 1, 1, "1970-01-01"));
    return facts;
  }

  private static List<String> bans(Conclusions conclusions) {
    return conclusions.of(NodeBan.class).stream().map(Object::toString).sorted().toList();
  }

  private static Set<String> rules(Conclusions conclusions) {
    return new TreeSet<>(conclusions.of(NodeBan.class).stream().map(NodeBan::resource).toList());
  }
}
