package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.scheduler.config.LossDetection;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests 20 clients that add different constraints at the same time. */
@Tag("long")
class BusyClientsLabTest {
  private static final int CLIENTS = 20;
  private static final long LIMIT_MS = 600_000;

  /** Records the exit code of each change; 124 means that it hung. */
  private static final String CLIENT =
      """
      for i in $(seq $2); do
        timeout 90 /var/lib/rulemaker/tools/cibadmin --create --scope constraints \\
          --xml-text "<rsc_location id='c$1-$i' rsc='db' node='node1' score='0'/>" 2>> /shared/errors
        echo "c$1-$i $?" >> /shared/results
      done
      """;

  private LiveCluster cluster;
  private Lab lab;

  @BeforeEach
  void start() throws LabException {
    cluster =
        LiveCluster.bare("clients", LabPlan.numbered(3), "/usr/lib/ocf/resource.d/heartbeat/Dummy");
    lab = cluster.lab();
    new RulemakerStack().lossDetection(Duration.ofMillis(LossDetection.DEFAULT.ms())).install(lab);
    for (String host : List.of("node1", "node2", "node3")) {
      lab.script(host, "lab-service start");
    }
    cluster.settle();
    cluster.load(
        "node1",
        "primitive power stonith:fence_lab\nprimitive db ocf:heartbeat:Dummy\nproperty stonith-enabled=true");
    lab.write("node1", "/shared/client", "755", CLIENT);
    lab.script("node1", "touch /shared/results /shared/errors");
  }

  @AfterEach
  void close() throws LabException {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void noneOfAThousandChangesIsRefused() throws LabException {
    startClients(List.of("node1", "node2", "node3"), 50);
    awaitResults(1_000);
    assertEquals(1_000, withExitCode(0).size(), lab.script("node1", "sort -u /shared/errors"));
    assertStored("node1");
  }

  @Test
  void acknowledgedChangesSurviveAKilledLeader() throws LabException {
    String leader = cluster.status().path("leader").asText();
    List<String> followers = lab.plan().hostsExcept(leader);
    startClients(followers, 10);
    awaitResults(50);
    lab.powerOff(leader);
    awaitResults(200);
    assertEquals(List.of(), withExitCode(124));
    assertStored(followers.get(0));
  }

  private void startClients(List<String> hosts, int changes) throws LabException {
    for (int client = 0; client < CLIENTS; client++) {
      lab.script(
          hosts.get(client % hosts.size()),
          "setsid sh /shared/client %d %d < /dev/null > /dev/null 2>&1 &"
              .formatted(client, changes));
    }
  }

  private List<String> results() throws LabException {
    try {
      return Files.readAllLines(lab.sharedDirectory().resolve("results"));
    } catch (IOException e) {
      throw new LabException("cannot read the results", e);
    }
  }

  private void awaitResults(int count) throws LabException {
    cluster.await(count + " changes have ended", LIMIT_MS, () -> results().size() >= count);
  }

  private List<String> withExitCode(int code) throws LabException {
    return results().stream()
        .filter(line -> line.endsWith(" " + code))
        .map(line -> line.substring(0, line.indexOf(' ')))
        .toList();
  }

  private void assertStored(String host) throws LabException {
    String constraints =
        lab.run(host, "/var/lib/rulemaker/tools/cibadmin", "-Q", "-o", "constraints");
    List<String> acknowledged = withExitCode(0);
    assertFalse(acknowledged.isEmpty());
    assertEquals(
        List.of(),
        acknowledged.stream().filter(id -> !constraints.contains('"' + id + '"')).toList());
  }
}
