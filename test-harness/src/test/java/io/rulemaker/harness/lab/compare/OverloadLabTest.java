package io.rulemaker.harness.lab.compare;

import static io.rulemaker.harness.lab.compare.LargeCluster.report;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.fixtures.ChildJvm;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.cluster.WebCluster;
import io.rulemaker.membership.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that clients and a compromised executor cannot cause an election in a large cluster. */
@Tag("system")
@Tag("long")
class OverloadLabTest {
  private static final long HOLD_MS = 1000 * Long.getLong("rulemaker.lab.holdSeconds", 60);
  private static final long LIMIT_MS = 1000 * Long.getLong("rulemaker.lab.limitSeconds", 120);
  private static final String RAISES_TERM = System.getProperty("rulemaker.lab.raiseTerm", "true");
  private static final Set<String> RESOURCES = LargeCluster.resources("r", 1_000);
  private static final int RENAMED_RESOURCES = 10;
  private static final int CLIENTS = 8;
  private static final String EXECUTOR = "x1";
  private static final String FLOOD_LOG = "/tmp/flood.log";

  private volatile boolean finished;

  @Test
  void queriesReplacementAndFloodCauseNoElection() throws LabException, IOException {
    List<LabHost> hosts = new ArrayList<>(LabPlan.numbered(3));
    hosts.addAll(LabPlan.executors(1, hosts));
    ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
    try (LargeCluster cluster = new LargeCluster("overload", hosts)) {
      cluster.start(RESOURCES);
      Reply.State before = cluster.awaitConverged(LIMIT_MS);
      Map<String, List<String>> changes = cluster.leaderChanges();
      report("Overloading %s, the leader of term %d".formatted(before.leader(), before.term()));

      startFlood(cluster.lab());
      List<Future<Integer>> clients = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        clients.add(threads.submit(() -> queryUntilFinished(cluster.lab(), before.leader())));
      }
      Lab.pause(HOLD_MS / 2);
      cluster.assertSameLeader(before, changes);
      long responses = floodResponses(cluster.lab());

      assertAll(
          () -> replaceConfiguration(cluster, before.leader()),
          () -> Lab.pause(HOLD_MS / 2),
          () -> assertAnswered(clients),
          () -> assertTrue(floodResponses(cluster.lab()) > responses, "the flood has continued"),
          () -> cluster.assertSameLeader(before, changes));
    } finally {
      threads.shutdownNow();
    }
  }

  /** Starts the flood, which ends when the lab is removed. */
  private static void startFlood(Lab lab) throws LabException, IOException {
    // The kernel divides CPU time between sessions, so the flood and each client have their own.
    List<String> command = new ArrayList<>(List.of("setsid", "--wait"));
    command.addAll(
        ChildJvm.command(
            "-Xmx1g",
            "-cp",
            ChildJvm.testClassPath(),
            FloodingExecutor.class.getName(),
            RAISES_TERM));

    new ProcessBuilder(lab.inside(EXECUTOR, command))
        .redirectErrorStream(true)
        .redirectOutput(lab.file(EXECUTOR, FLOOD_LOG).toFile())
        .start();
    WebCluster.await(
        "the executor has registered",
        LIMIT_MS,
        () -> lab.attempt(EXECUTOR, "grep", "-q", "^offered", FLOOD_LOG).succeeded());
  }

  private int queryUntilFinished(Lab lab, String host) throws LabException {
    int queries = 0;
    for (; !finished; queries++) {
      String status = lab.run(host, "setsid", "--wait", "rulemaker", "status", "--output-as=json");
      assertTrue(status.contains("\"r1000\""), "the status lists the resources");
    }
    return queries;
  }

  private static void replaceConfiguration(LargeCluster cluster, String host) throws LabException {
    Set<String> resources = new HashSet<>(RESOURCES);
    resources.removeAll(LargeCluster.resources("r", RENAMED_RESOURCES));
    resources.addAll(LargeCluster.resources("renamed", RENAMED_RESOURCES));
    long beginMs = System.currentTimeMillis();
    cluster.replace(host, resources, LargeCluster.LOSS_DETECTION);
    report("Replaced the configuration in %d ms".formatted(System.currentTimeMillis() - beginMs));
    cluster.awaitRunning(resources, LIMIT_MS);
    report("The new resources run after %d ms".formatted(System.currentTimeMillis() - beginMs));
  }

  private void assertAnswered(List<Future<Integer>> clients)
      throws InterruptedException, ExecutionException {
    finished = true;
    List<Integer> queries = new ArrayList<>();
    for (Future<Integer> client : clients) {
      queries.add(client.get());
    }
    report("Queries of each client: " + queries);
    assertTrue(queries.stream().allMatch(count -> count > 1), queries::toString);
  }

  /** Returns the number of responses that the executor has received. */
  private static long floodResponses(Lab lab) throws LabException {
    String counts = lab.script(EXECUTOR, "grep ^offered " + FLOOD_LOG + " | tail -n 1").strip();
    report("Messages of the executor: " + counts);
    return Long.parseLong(counts.substring(counts.lastIndexOf(' ') + 1));
  }
}
