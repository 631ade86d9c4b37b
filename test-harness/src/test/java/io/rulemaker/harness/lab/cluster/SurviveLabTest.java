package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Compares the predictions of {@code rulemaker survive} with real hosts and a real web server. The
 * measured outage must be between half and twice the predicted time, or permanent if a permanent
 * outage was predicted. Requires an idle machine.
 */
@Tag("long")
class SurviveLabTest {
  private static final String SERVER = "httpd";
  private static final long STOPPED_MS = 15_000;
  private static final long STEADY_MS = 2_000;
  private static final int ASK_EVERY_MS = 10;

  /** The rounding tolerance in seconds, because the report gives whole seconds. */
  private static final double ROUNDED = 0.5;

  /**
   * Makes every start of the web server take the same time, because the prediction repeats the
   * duration of the last one. The agent reads this file. By itself, it sleeps for a second whenever
   * its first check runs before the server has written its PID file. The fixed delay exceeds the
   * monitor interval, which the measurement includes and the prediction does not.
   */
  private static final String STEADY_START =
      """
      if [ "$__OCF_ACTION" = start ]; then
        sleep 2
        sleep() { command sleep 0.02; }
      fi
      """;

  private static LiveCluster cluster;
  private static WebMonitor client;
  private final List<String> wrong = new ArrayList<>();

  /** A fault to inject into the cluster. */
  private interface Event {
    void injectFault() throws LabException;
  }

  @BeforeAll
  static void up() throws LabException {
    cluster =
        LiveCluster.start(
            "survive",
            LabPlan.numbered(3),
            "apache2",
            "curl",
            "/usr/lib/ocf/resource.d/heartbeat/IPaddr2");
    cluster.lab().write("node1", "/shared/steady-start", "644", STEADY_START);
    String parameters = "<instance_attributes id=\"httpd-p\">";
    String steady =
        "<nvpair id='httpd-e' name='envfiles' value='/etc/apache2/envvars /shared/steady-start'/>";
    // A short monitor interval reduces the variance of the failure detection time.
    cluster.configure(
        WebConfiguration.web(cluster.address(), true)
            .replace(parameters, parameters + steady)
            .replace("\"10s\"", "\"500ms\""));
    client = new WebMonitor(cluster.lab(), cluster.address(), ASK_EVERY_MS);
  }

  @AfterAll
  static void down() throws LabException {
    if (client != null) {
      client.close();
    }
    if (cluster != null) {
      cluster.close();
    }
  }

  private static String active() throws LabException {
    return cluster.nodesOf(SERVER).iterator().next();
  }

  private static List<String> others() throws LabException {
    List<String> others = new ArrayList<>(List.of("node1", "node2", "node3"));
    others.remove(active());
    return others;
  }

  /** Returns the running cluster's prediction for the given failure. */
  private static JsonNode forecast(String failure) throws LabException {
    String pairs = failure.contains(", and node") ? "--pairs" : "--all";
    String[] command = {"rulemaker", "survive", "--live", "--json", pairs};
    Lab lab = cluster.lab();
    String output = lab.attempt(active(), command).output();
    try {
      for (JsonNode each : new ObjectMapper().readTree(output.substring(output.indexOf("[ {")))) {
        if (each.path("failure").asText().equals(failure)) {
          return each;
        }
      }
    } catch (IOException | IndexOutOfBoundsException e) {
      throw new LabException("expected a JSON report, but got: " + output, e);
    }
    throw new LabException("no prediction for '" + failure + "': " + output);
  }

  private void compare(TestReporter reporter, String failure, Event event) throws LabException {
    JsonNode forecast = forecast(failure);
    long begin = System.currentTimeMillis();
    event.injectFault();
    String what;
    boolean right;
    if (forecast.path("stopped").toString().contains('"' + SERVER + '"')) {
      Lab.pause(STOPPED_MS);
      boolean stopped = client.pageSince(begin + STOPPED_MS / 2).isEmpty();
      what = "predicted to stop, and " + (stopped ? "stopped" : "kept running");
      right = stopped;
    } else {
      double predictedSeconds = forecast.path("downtimeSeconds").path(SERVER).asDouble();
      cluster.await("a request fails", () -> client.failureCount(begin) > 0);
      cluster.await(
          "the page is served again", () -> isSteady(System.currentTimeMillis() - STEADY_MS));
      cluster.settle();
      double measured =
          client.longestOutage(begin).map(WebMonitor.Outage::milliseconds).orElse(0L) / 1000.0;
      what = "predicted downtime " + predictedSeconds + " s, measured " + measured + " s";
      right =
          predictedSeconds + ROUNDED >= measured / 2 && predictedSeconds - ROUNDED <= measured * 2;
    }
    reporter.publishEntry(failure, what);
    if (!right) {
      wrong.add(failure + ": " + what);
    }
  }

  private static boolean isSteady(long since) {
    return client.failureCount(since) == 0 && client.pageSince(since).isPresent();
  }

  private static void killServer() throws LabException {
    cluster.lab().run(active(), "pkill", "-KILL", "apache2");
  }

  @Test
  void predictedOutagesMatchMeasuredOutages(TestReporter reporter) throws LabException {
    List<String> followers = others();
    followers.remove(cluster.status().path("leader").asText());
    String idle = followers.get(0);
    // Fence once so that the cluster has a measured fencing duration.
    cluster.command(active(), "fence", "node", idle);
    cluster.lab().powerOn(idle);
    cluster.settle();

    String first = active();
    compare(
        reporter,
        "node " + first + " stays in standby",
        () -> cluster.command(first, "node", "standby", first));
    cluster.command(first, "node", "online", first);
    cluster.settle();

    compare(reporter, "resource httpd fails once", SurviveLabTest::killServer);

    String second = active();
    compare(reporter, "node " + second + " loses power", () -> cluster.lab().powerOff(second));
    cluster.lab().powerOn(second);
    cluster.settle();

    String third = active();
    compare(
        reporter,
        "resource httpd fails and its stop hangs",
        () -> {
          cluster.lab().faults().agent(third, "ocf:heartbeat:apache", "stop", "hang");
          killServer();
        });
    cluster.lab().powerOn(third);
    cluster.settle();

    List<String> lost = others();
    compare(
        reporter,
        "node " + lost.get(0) + " loses power, and node " + lost.get(1) + " loses power",
        () -> {
          cluster.lab().powerOff(lost.get(0));
          cluster.lab().powerOff(lost.get(1));
        });
    assertEquals("", String.join("\n", wrong));
  }
}
