package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.controller.Event;
import io.rulemaker.scheduler.model.Holder;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;

/**
 * Base class for tests in which no resource may be active twice. The nodes are the members a, b and
 * c, and the executor x.
 */
abstract class MutualExclusionSteps {
  private static final String BASE =
      """
      node 1: a
      node 2: b
      node 3: c
      node x:remote
      primitive x ocf:pacemaker:remote op monitor interval=1s
      primitive power stonith:fence_test
      property stonith-max-attempts=1
      """;
  static final String DB = "primitive db Dummy op monitor interval=10s\n";
  static final String MAINTENANCE = "property maintenance-mode=true\n";
  static final String PROMOTED_ON_C =
      """
      primitive db ocf:pacemaker:Stateful op monitor interval=11s role=Promoted
      clone dbs db meta promotable=true
      location primary dbs rule $role=Promoted 1000: #uname eq c
      """;

  ScriptedCluster cluster;
  List<String> members = List.of("a", "b", "c");

  static Element parse(String text) {
    try {
      return ClusterReader.parse(BASE + text, "the test", ClusterReader.Status.NONE);
    } catch (CibException e) {
      throw new AssertionError(e);
    }
  }

  static String preferring(String node) {
    return DB + "location home db 100: " + node + "\n";
  }

  /** Returns a configuration that allows and probes db on one node only. */
  static String onlyOn(String node) {
    return DB + "location home db resource-discovery=exclusive 100: " + node + "\n";
  }

  void start(String text) {
    Element cib = parse(text);
    cib.getOrCreateChild("status");
    cluster = new ScriptedCluster(CibWriter.write(cib), members.toArray(String[]::new));
    cluster.addExecutor("x");
    cluster.startAll();
    cluster.settle();
  }

  void ask(Command command) {
    assertInstanceOf(Reply.Done.class, cluster.machine("b").answer(command));
    cluster.run(10_000);
  }

  void configure(String text) {
    ask(new Command.ChangeConfiguration(null, parse(text).child("configuration"), "t", "test"));
  }

  void submit(Event event) {
    ask(new Command.SubmitEvent(event));
  }

  Set<Holder> reportedHolders() {
    return Holder.read(cluster.machine("b").state().cib(), Holder.REPORTED);
  }

  void assertRunsOn(String... nodes) {
    assertEquals(Set.of(nodes), cluster.nodesOf("db"), cluster::describe);
  }

  @AfterEach
  void assertNeverActiveTwice() {
    assertEquals(List.of(), cluster.virtual.actualState().drainViolations());
  }
}
