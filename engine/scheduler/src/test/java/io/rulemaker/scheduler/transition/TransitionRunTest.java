package io.rulemaker.scheduler.transition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.transition.ActionHead.Kind;
import io.rulemaker.scheduler.transition.TransitionGraph.Synapse;
import io.rulemaker.scheduler.transition.TransitionRun.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests transition execution (L-13 to L-17, SO-27 to SO-30). */
class TransitionRunTest {
  private final List<Synapse> synapses = new ArrayList<>();

  private void action(int id, String node, int priority, int... inputs) {
    synapse(Kind.RESOURCE, id, node, priority, inputs);
  }

  private void event(int id, int priority, int... inputs) {
    synapse(Kind.PSEUDO, id, null, priority, inputs);
  }

  private void synapse(Kind kind, int id, String node, int priority, int... inputs) {
    synapse("start", kind, id, node, priority, inputs);
  }

  private void migration(int id, String source, String target) {
    String key = "r" + id + "_migrate_to_0";
    ActionHead head =
        new ActionHead(id, Kind.RESOURCE, "migrate_to", key, null, source, null, null);
    TreeMap<String, String> meta =
        new TreeMap<>(Map.of("migrate_source", source, "migrate_target", target));
    GraphAction action = new GraphAction(head, null, new TreeMap<>(), meta, 0, List.of(), Map.of());
    synapses.add(new Synapse(0, action, List.of()));
  }

  private void synapse(String task, Kind kind, int id, String node, int priority, int... inputs) {
    GraphAction action =
        new GraphAction(
            new ActionHead(id, kind, task, "r" + id + "_" + task + "_0", null, node, null, null),
            null,
            new TreeMap<>(),
            new TreeMap<>(),
            0,
            List.of(),
            Map.of());
    List<ActionHead> waits =
        Arrays.stream(inputs).mapToObj(input -> head(Kind.RESOURCE, input, null)).toList();
    synapses.add(new Synapse(priority, action, waits));
  }

  private static ActionHead head(Kind kind, int id, String node) {
    return new ActionHead(id, kind, "start", "r" + id + "_start_0", null, node, null, null);
  }

  private TransitionGraph graph() {
    return new TransitionGraph(new TransitionGraph.Options("", "", true, "0", 0, 0), synapses);
  }

  private TransitionRun transition(ConcurrencyLimits limits) {
    return new TransitionRun(graph(), limits);
  }

  private static List<Integer> executed(TransitionGraph graph, Outcome outcome, Integer... bad) {
    List<Integer> executed = new ArrayList<>();
    assertEquals(
        outcome,
        TransitionRun.walk(
            graph,
            action -> {
              executed.add(action.id());
              return !Set.of(bad).contains(action.id());
            }));
    return executed;
  }

  private static final ConcurrencyLimits UNLIMITED = new ConcurrencyLimits(-1, -1, -1);

  private static List<Integer> ids(List<GraphAction> actions) {
    return actions.stream().map(GraphAction::id).toList();
  }

  @Test
  void reportsActionsInDependencyCycle() {
    action(1, "n1", 0);
    action(2, "n1", 0, 1, 3);
    action(3, "n2", 0, 2);
    TransitionRun transition = transition(UNLIMITED);
    transition.begin();
    transition.confirm(1);
    assertEquals(List.of(), transition.begin());
    assertTrue(transition.isComplete());
    assertEquals(Outcome.TERMINATED, transition.outcome());
    assertEquals(List.of(2, 3), ids(transition.deadlockedActions()));
  }

  @Test
  void startsActionWhenAllInputsAreConfirmed() {
    action(1, "n1", 0);
    action(2, "n2", 0);
    action(3, "n1", 0, 1, 2);
    TransitionRun transition = transition(UNLIMITED);
    assertEquals(List.of(1, 2), ids(transition.begin()));
    transition.confirm(1);
    assertEquals(List.of(), ids(transition.begin()));
    transition.confirm(2);
    assertEquals(List.of(3), ids(transition.begin()));
    transition.confirm(3);
    assertTrue(transition.begin().isEmpty() && transition.isComplete());
    assertEquals(Outcome.COMPLETE, transition.outcome());
  }

  @Test
  void delaysActionsThatExceedLimits() {
    action(1, "n1", 0);
    action(2, "n1", 0);
    action(3, "n2", 0);
    action(4, "n3", 0);
    TransitionRun transition = transition(new ConcurrencyLimits(2, 1, -1));
    assertEquals(List.of(1, 3), ids(transition.begin()));
    transition.confirm(1);
    assertEquals(List.of(2), ids(transition.begin()));
  }

  @Test
  void queuedActionsStartInGraphOrderAndDoNotWaitBehindBlockedMigration() {
    action(1, "n1", 0);
    action(2, "n1", 0);
    migration(3, "n2", "n3");
    migration(4, "n1", "n3");
    action(5, "n1", 0, 1);
    action(6, "n1", 0);
    action(7, "n1", 0);
    TransitionRun transition = transition(new ConcurrencyLimits(0, 2, 1));
    assertEquals(List.of(1, 2, 3), ids(transition.begin()));
    transition.confirm(1);
    transition.confirm(2);
    assertEquals(List.of(5, 6), ids(transition.begin()));
    transition.confirm(3);
    transition.confirm(5);
    assertEquals(List.of(4), ids(transition.begin()));
    transition.confirm(4);
    assertEquals(List.of(7), ids(transition.begin()));
  }

  @Test
  void abortKeepsQueuedActionsWithTopPriority() {
    action(1, "n1", 0);
    action(2, "n1", 0);
    action(3, "n1", 0);
    action(4, "n1", Score.INFINITY);
    TransitionRun transition = transition(new ConcurrencyLimits(0, 1, -1));
    assertEquals(List.of(1), ids(transition.begin()));
    transition.abort(Score.INFINITY);
    transition.confirm(1);
    assertEquals(List.of(4), ids(transition.begin()));
  }

  @Test
  void limitsMigrationsOnlyIfMigrationLimitIsPositive() {
    migration(1, "n1", "n3");
    migration(2, "n2", "n3");
    assertEquals(List.of(1), ids(transition(new ConcurrencyLimits(0, 0, 1)).begin()));
    assertEquals(List.of(1, 2), ids(transition(new ConcurrencyLimits(0, 0, 0)).begin()));
  }

  @Test
  void failureBlocksDependentsUnlessTheyHaveTopPriority() {
    action(1, "n1", 0);
    action(2, "n1", 0, 1);
    event(3, Score.INFINITY, 1);
    action(4, "n2", 0, 3);
    action(5, "n2", Score.INFINITY, 3);
    TransitionRun transition = transition(UNLIMITED);
    transition.begin();
    transition.fail(1);
    assertEquals(List.of(3, 5), ids(transition.begin()), "notifications after a failure are sent");
    transition.confirm(5);
    assertTrue(transition.begin().isEmpty() && transition.isComplete());
    assertEquals(Outcome.ABORTED, transition.outcome());
  }

  @Test
  void abortFinishesOnlyActionsAlreadyInProgress() {
    action(1, "n1", 0);
    action(2, "n1", 0, 1);
    TransitionRun transition = transition(UNLIMITED);
    transition.begin();
    transition.abort(Score.INFINITY);
    assertTrue(!transition.isComplete(), "the first one is in progress");
    transition.confirm(1);
    assertEquals(List.of(), ids(transition.begin()));
    assertTrue(transition.isComplete());
    assertEquals(Outcome.ABORTED, transition.outcome());
  }

  @Test
  void reportsTerminatedOutcomeOnDeadlock() {
    action(1, "n1", 0, 2);
    action(2, "n1", 0, 1);
    TransitionRun transition = transition(UNLIMITED);
    assertTrue(transition.begin().isEmpty() && transition.isComplete());
    assertEquals(Outcome.TERMINATED, transition.outcome());
  }

  @Test
  void defersUnblockedActionToNextPassIfItIsEarlierInGraph() {
    action(1, "n1", 0, 3);
    action(2, "n1", 0);
    action(3, "n1", 0, 2);
    action(4, "n1", 0, 3);
    assertEquals(List.of(2, 3, 4, 1), executed(graph(), Outcome.COMPLETE));
  }

  @Test
  void neverRunsActionWhoseInputIsNotInGraph() {
    action(1, "n1", 0, 99);
    action(2, "n1", 0);
    assertEquals(List.of(2), executed(graph(), Outcome.TERMINATED));
  }

  @Test
  void simulationRunsOnlyPseudoActionsAfterFailure() {
    action(1, "n1", 0);
    action(2, "n1", 0);
    event(3, 0);
    event(4, Score.INFINITY, 1);
    event(5, 0, 1);
    assertEquals(List.of(1, 3, 4), executed(graph(), Outcome.ABORTED, 1));
  }
}
