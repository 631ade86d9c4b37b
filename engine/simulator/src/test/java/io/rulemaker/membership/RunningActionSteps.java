package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;

/** Base class for tests of a cluster in which one operation runs for two minutes. */
abstract class RunningActionSteps {
  static final long SLOW_MS = 120_000;
  static final String CLUSTER =
      """
      node 1: a utilization memory=1
      node 2: b utilization memory=1
      node 3: c utilization memory=1
      primitive power stonith:fence_test
      primitive web Dummy op monitor interval=1s
      location web-home web 100: c
      op_defaults timeout=300s
      """;
  static final String BIG =
      "primitive big Dummy meta allow-migrate=true; location big-home big 100: b;";
  static final String APP =
      "primitive app Dummy meta allow-migrate=true; location app-home app 100: b;";

  ScriptedCluster cluster;

  @AfterEach
  void assertNeverActiveTwice() {
    assertEquals(List.of(), cluster.virtual.actualState().drainViolations());
  }

  void start(String resources, String slow) {
    cluster = new ScriptedCluster(CibWriter.write(cib(resources)), "a", "b", "c");
    cluster.startAll();
    cluster.settle();
    cluster.performed.clear();
    cluster.virtual.faultRates().extraMs =
        request -> slow.equals(request.task() + " " + request.resource()) ? SLOW_MS : 0;
  }

  void configure(String resources) {
    submit(
        new Command.ChangeConfiguration(
            null, cib(resources).child("configuration"), "a change", "test"));
  }

  void fail(String resource, String node) {
    submit(new Command.SubmitEvent(new Event.FailureReported(resource, node)));
  }

  void submit(Command command) {
    assertInstanceOf(Reply.Done.class, cluster.machine("b").answer(command));
    cluster.run(500);
  }

  void replaceLeader() {
    cluster.machine("a").powerOff();
    cluster.run(10_000);
  }

  void finish() {
    cluster.virtual.faultRates().extraMs = request -> 0;
    cluster.run(SLOW_MS);
    cluster.settle();
  }

  List<String> actions(String resource) {
    return cluster.performed.stream()
        .map(Effect.PerformOperation::request)
        .filter(
            each -> each.resource().equals(resource) && !each.is(Task.MONITOR) && !each.reserves())
        .map(each -> each.task() + " " + each.node())
        .toList();
  }

  static String ban(String resource, String... nodes) {
    return Stream.of(nodes)
        .map(node -> "location %1$s-not-%2$s %1$s -inf: %2$s;".formatted(resource, node))
        .collect(Collectors.joining());
  }

  static Element cib(String resources) {
    return assertDoesNotThrow(
        () ->
            ClusterReader.parse(
                CLUSTER + resources.replaceAll("; *", "\n"),
                "the test",
                ClusterReader.Status.NONE));
  }
}
