package io.rulemaker.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the failure of a worker process does not affect the node service. */
@Timeout(400)
@Tag("system")
class WorkerIsolationTest {

  @TempDir Path directory;
  private TestNode node;

  @BeforeEach
  void start() throws Exception {
    node = new TestNode("w1", directory);
    node.initAlone();
    node.start();
    await(
        () -> {
          Reply.State state = node.state();
          return state != null && state.leader() != null && state.settled() && state.cib() != null;
        });
  }

  @AfterEach
  void stop() throws InterruptedException {
    node.kill();
  }

  private void await(Callable<Boolean> condition) throws Exception {
    while (!condition.call()) {
      assertTrue(node.runs(), node::logged);
      Thread.sleep(50);
    }
  }

  /** Returns whether a process is running. An orphan may remain a zombie in a container. */
  private static boolean runs(long pid) {
    try {
      return !Files.readString(Path.of("/proc/" + pid + "/status")).contains("State:\tZ");
    } catch (IOException e) {
      return false;
    }
  }

  private Reply change(Consumer<Element> edit) throws IOException {
    Element cib = node.state().cib();
    Element configuration = cib.child("configuration").copy();
    edit.accept(configuration);
    return node.ask(Command.ChangeConfiguration.of(cib, configuration, "a test", "test", 0));
  }

  @Test
  void replacesKilledWorkerWithoutLeaderChange() throws Exception {
    long term = node.state().term();
    long first = node.decisionWorker();
    ProcessHandle.of(first).orElseThrow().destroyForcibly();
    await(() -> !List.of(0L, first).contains(node.decisionWorker()));
    long replacement = node.decisionWorker();
    assertTrue(runs(replacement));
    assertEquals("w1", node.state().leader());
    assertEquals(term, node.state().term());

    node.kill();
    while (runs(replacement)) {
      Thread.sleep(50);
    }
  }

  @Test
  @Tag("long")
  void rejectsConfigurationThatExhaustsMemoryBeforeStoringIt() throws Exception {
    Reply.State before = node.state();
    long worker = node.decisionWorker();

    Reply reply = change(WorkerIsolationTest::addMillionsOfOrderings);

    String reason = assertInstanceOf(Reply.Refused.class, reply).text();
    assertTrue(reason.matches("nothing was changed.*(out of memory|did not finish).*"), reason);
    assertEquals(before.term(), node.state().term());
    assertEquals(before.cib().get("epoch"), node.state().cib().get("epoch"));
    assertEquals(worker, node.decisionWorker());

    assertInstanceOf(Reply.Done.class, change(configuration -> addResource(configuration, "web")));
    assertNotEquals(before.cib().get("epoch"), node.state().cib().get("epoch"));
  }

  private static void addMillionsOfOrderings(Element configuration) {
    Element order = configuration.getOrCreateChild("constraints").add("rsc_order", "order");
    for (String name : List.of("first", "then")) {
      Element set = order.add("resource_set", name).set("sequential", "false");
      for (int i = 0; i < 2_000; i++) {
        addResource(configuration, name + i);
        set.add("resource_ref", name + i);
      }
    }
  }

  private static void addResource(Element configuration, String id) {
    Element primitive = configuration.getOrCreateChild("resources").add("primitive", id);
    primitive.set("class", "ocf").set("provider", "heartbeat").set("type", "Dummy");
  }
}
