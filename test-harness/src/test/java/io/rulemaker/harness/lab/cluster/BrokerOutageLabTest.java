package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.fixtures.ChildJvm;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.node.archive.ArchiveReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the loss of real Kafka brokers interrupts no service. */
@Tag("long")
class BrokerOutageLabTest {
  private static final long OUTAGE_MS =
      1000L * Integer.getInteger("rulemaker.lab.holdSeconds", 300);
  private static final long AFTERMATH_MS = 45_000;
  private static final String EXECUTOR = "x1";
  private static final String DUMMY = "/usr/lib/ocf/resource.d/heartbeat/Dummy";

  /** Writes through one connection, which any restart, demotion or move would end. */
  private static final String WRITE =
      """
      i=0
      while [ ! -e /shared/stop ]; do echo "insert into orders values ($((i += 1)));"; sleep 0.2; done |
        psql -qv ON_ERROR_STOP=1 postgresql://postgres@%s
      echo $? > /shared/result
      """
          .formatted(PafLabTest.ADDRESS);

  private static List<LabHost> hosts() {
    List<LabHost> hosts = new ArrayList<>(LabPlan.numbered(3));
    hosts.addAll(LabPlan.executors(1, hosts));
    return hosts;
  }

  @Test
  void databaseServesThroughAnOutageAndFailsOverOnlyAfterFencing() throws LabException {
    RulemakerStack stack = new RulemakerStack(ChildJvm.testClassPath(), 1);
    try (LiveCluster cluster =
        LiveCluster.start("koutage", stack, hosts(), "/usr/lib/ocf/resource.d/heartbeat/pgsqlms")) {
      Lab lab = cluster.lab();
      startDatabase(cluster);
      String edgeStarted = lab.script(EXECUTOR, "stat -c %y /run/edge");
      List<String> power = lab.powerLog();
      lab.write("node3", "/root/write", "755", WRITE);
      lab.script("node3", "setsid sh /root/write < /dev/null > /shared/write.log 2>&1 &");

      stack.brokers().kill(1);
      Lab.pause(OUTAGE_MS);
      stack.brokers().restart();
      Lab.pause(AFTERMATH_MS);
      cluster.settle();

      lab.script("node3", "touch /shared/stop; until [ -s /shared/result ]; do sleep 0.1; done");
      assertEquals(
          "0\n",
          lab.script("node3", "cat /shared/write.log /shared/result"),
          cluster.diagnostics());
      assertEquals("t", sql(lab, "select max(at - before) < '3 s' from gaps"));
      assertEquals(edgeStarted, lab.script(EXECUTOR, "stat -c %y /run/edge"));
      assertEquals(power, lab.powerLog());

      String rows = sql(lab, "select count(*) from orders");
      lab.script("node1", "ip route add blackhole " + lab.plan().clientAddress());
      String standby = lab.plan().host("node2").address();
      cluster.await(
          "node2 is promoted",
          () -> PafLabTest.sql(lab, standby, "select pg_is_in_recovery()").equals("f"));
      assertTrue(lab.powerLog().stream().anyMatch(line -> line.endsWith(" off node1")));
      cluster.await(
          "the address has moved", () -> sql(lab, "select count(*) from orders").equals(rows));
    }
  }

  private static void startDatabase(LiveCluster cluster) throws LabException {
    Lab lab = cluster.lab();
    lab.script("node1", PafLabTest.CREATE_PRIMARY + PafLabTest.CONNECT);
    lab.script("node2", PafLabTest.CREATE_STANDBY + PafLabTest.CONNECT);
    cluster.load(
        "node1",
        PafLabTest.CONFIGURATION
            + """
            location not-on-3 dbs resource-discovery=never -inf: node3
            location not-on-x dbs resource-discovery=never -inf: x1
            primitive edge ocf:heartbeat:Dummy params state=/run/edge op monitor interval=5s
            location on-x edge resource-discovery=exclusive 100: x1
            """);
    String tables =
        "create table orders (id int, at timestamp default clock_timestamp());"
            + " create view gaps as select at, lag(at) over (order by id) as before from orders";
    cluster.await("db accepts writes", () -> sql(lab, tables) != null);
    // The first monitor of the primary stores the scores in the configuration, its own last.
    String score = "/var/lib/rulemaker/tools/crm_attribute -N node1 -n master-db -G -q";
    cluster.await("the scores are stored", () -> lab.script("node1", score).equals("1001\n"));
    cluster.settle();
  }

  private static String sql(Lab lab, String statement) throws LabException {
    return PafLabTest.sql(lab, PafLabTest.ADDRESS, statement);
  }

  @Test
  void crashOfEachBrokerHasNoEffectWithAShortLossDetectionTime() throws LabException {
    RulemakerStack stack = new RulemakerStack(ChildJvm.testClassPath(), 3);
    try (LiveCluster cluster = LiveCluster.start("kcrash", stack, LabPlan.numbered(3), DUMMY)) {
      Lab lab = cluster.lab();
      cluster.load(
          "node1",
          """
          primitive power stonith:fence_lab
          primitive r ocf:heartbeat:Dummy params state=/run/r
          clone everywhere r
          property no-quorum-policy=stop
          """);
      cluster.await(
          "r runs", () -> startTimes(lab).stream().noneMatch(time -> time.contains("cannot")));
      List<String> started = startTimes(lab);
      List<String> power = lab.powerLog();
      String term = cluster.status().path("term").asText();

      // Both changes replace the Kafka clients of all nodes.
      for (String timeout : List.of("30s", "2s")) {
        cluster.command("node1", "property", "set", "loss-detection=" + timeout);
        Lab.pause(5_000);
        cluster.settle();
        assertEquals(term, cluster.status().path("term").asText(), timeout);
      }
      for (int broker = 0; broker < 3; broker++) {
        stack.brokers().kill(1);
        Lab.pause(30_000);
        cluster.settle();
        assertEquals(started, startTimes(lab));
        assertEquals(power, lab.powerLog());
        stack.brokers().restart();
        Lab.pause(10_000);
      }
    }
  }

  @Test
  void reportContainsTheLocalHostDuringAnOutage(@TempDir Path directory) throws Exception {
    RulemakerStack stack = new RulemakerStack(ChildJvm.testClassPath(), 1);
    try (LiveCluster cluster = LiveCluster.start("kreport", stack, LabPlan.numbered(3), DUMMY)) {
      cluster.settle();
      stack.brokers().kill(1);
      Lab.pause(AFTERMATH_MS);

      Path archive = directory.resolve("report.tar.gz");
      cluster.command("node1", "report", archive.toString());

      List<String> files = new ArrayList<>();
      ArchiveReader.read(archive, (name, size, changedMs, content) -> files.add(name));
      assertTrue(files.stream().anyMatch(name -> name.endsWith("/node1/cib.xml")), files::toString);
    }
  }

  private static List<String> startTimes(Lab lab) throws LabException {
    List<String> times = new ArrayList<>();
    for (String host : lab.plan().hostNames()) {
      times.add(lab.script(host, "stat -c %y /run/r 2>&1 || :"));
    }
    return times;
  }
}
