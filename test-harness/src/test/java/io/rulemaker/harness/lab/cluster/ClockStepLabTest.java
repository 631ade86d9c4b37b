package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Steps the wall clock of running services with libfaketime. */
@Tag("long")
class ClockStepLabTest {
  private static final List<String> HOSTS = List.of("node1", "node2");
  private static final String STATE = "/run/resource-agents/Dummy-db.state";

  /**
   * Runs a command with its wall clock shifted by the offset in /shared/offset; the monotonic clock
   * is not affected.
   */
  private static final String WITH_OFFSET =
      """
      #!/bin/sh
      export LD_PRELOAD=$(echo /usr/lib/*/faketime/libfaketime.so.1)
      export FAKETIME_TIMESTAMP_FILE=/shared/offset FAKETIME_CACHE_DURATION=1
      export FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0
      exec "$@"
      """;

  private LiveCluster cluster;
  private Lab lab;

  @Test
  void wallClockJumpsDoNotAffectBanLifetimeOrLeadership() throws LabException {
    assumeTrue(Files.exists(Path.of("/usr/bin/faketime")), "faketime is not installed");
    try (LiveCluster started =
        LiveCluster.start(
            "clock", LabPlan.numbered(2), "/usr/lib/ocf/resource.d/heartbeat/Dummy")) {
      cluster = started;
      lab = started.lab();
      restartWithFakeTime();
      cluster.command("node1", "property", "set", "stonith-enabled=false");
      cluster.command("node1", "configure", "primitive", "db", "ocf:heartbeat:Dummy");
      cluster.command("node1", "configure", "location", "home", "db", "100:", "node1");
      cluster.await("db runs on node1", () -> runsOn("node1"));
      cluster.settle();
      JsonNode before = cluster.status();

      for (String offset : List.of("+3600", "-3600")) {
        setOffset(offset);
        Lab.pause(3_000);
        assertBanLasts20Seconds(offset);
      }

      assertEquals(before.path("term"), cluster.status().path("term"));
      assertTrue(cluster.status().path("quorate").asBoolean());
    }
  }

  private void assertBanLasts20Seconds(String offset) throws LabException {
    long beforeNanos = System.nanoTime();
    lab.script("node1", "with-offset rulemaker resource ban db node1 --lifetime PT20S");
    long afterNanos = System.nanoTime();
    cluster.await("db moves to node2", () -> runsOn("node2"));
    cluster.await("db leaves node2", () -> !runsOn("node2"));
    long endNanos = System.nanoTime();

    // The ban starts at some point during the command, and its end is rounded down to a second.
    String measured = "offset %s: %d ms".formatted(offset, (endNanos - afterNanos) / 1_000_000);
    System.out.println(measured);
    assertTrue(endNanos - beforeNanos > 19_000_000_000L, measured);
    assertTrue(endNanos - afterNanos < 25_000_000_000L, measured);
    cluster.await("db returns", () -> runsOn("node1"));
  }

  private void restartWithFakeTime() throws LabException {
    setOffset("+0");
    for (String host : HOSTS) {
      lab.write(host, "/usr/local/bin/with-offset", "755", WITH_OFFSET);
      lab.write(
          host, "/var/lib/lab/service", "755", "#!/bin/sh\nexec with-offset rulemaker node run\n");
      lab.script(host, "lab-service stop; lab-service start");
      cluster.settle();
    }
  }

  private void setOffset(String seconds) throws LabException {
    lab.script("node1", "echo " + seconds + " > /shared/next; mv /shared/next /shared/offset");
  }

  private boolean runsOn(String host) throws LabException {
    return Files.exists(lab.file(host, STATE));
  }
}
