package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.rulemaker.harness.lab.LabException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the downtime that {@code incident} reports with what a polling HTTP client sees. */
@Tag("long")
class DowntimeLabTest {
  private static final int FAULTS = 20;

  /** One failure detection interval, plus the client's request timeout. */
  private static final long TOLERANCE_MS = 1_000 + WebMonitor.LONG_REQUEST_TIMEOUT_MS;

  private enum Fault {
    POWER_OFF_ACTIVE,
    POWER_OFF_LEADER,
    KILL_WEB_SERVER,
    POWER_OFF_PASSIVE
  }

  private record Result(
      Fault fault,
      boolean affectsService,
      long clientMs,
      long sinceNoticedMs,
      long sinceConfirmedMs) {
    boolean isTrue() {
      return affectsService
          ? sinceConfirmedMs > 0
              && clientMs >= sinceNoticedMs - TOLERANCE_MS
              && clientMs <= sinceConfirmedMs + TOLERANCE_MS
          : sinceConfirmedMs == 0;
    }
  }

  private final List<String> hosts = WebCluster.hosts(3).stream().map(each -> each.name()).toList();

  @Test
  void reportedDowntimeCoversOutageObservedByClient() throws LabException {
    List<Result> results = new ArrayList<>();
    try (LiveCluster cluster =
            LiveCluster.start(
                "downtime",
                WebCluster.hosts(3),
                "apache2",
                "/usr/lib/ocf/resource.d/heartbeat/IPaddr2");
        WebMonitor client =
            new WebMonitor(
                cluster.lab(), cluster.address(), 50, WebMonitor.LONG_REQUEST_TIMEOUT_MS)) {
      cluster.configure(WebConfiguration.web(cluster.address(), true));
      // Without stickiness, the loss of a passive host could move the service.
      cluster.command(hosts.get(0), "configure", "rsc_defaults", "resource-stickiness=100");
      for (int i = 0; i < FAULTS; i++) {
        results.add(inject(Fault.values()[i % Fault.values().length], cluster, client));
        System.out.println(results.get(i));
      }
    }
    assertEquals(List.of(), results.stream().filter(result -> !result.isTrue()).toList());
  }

  private Result inject(Fault fault, LiveCluster cluster, WebMonitor client) throws LabException {
    cluster.settle();
    long sinceMs = awaitPage(cluster, client);
    String active = cluster.nodesOf("vip").iterator().next();
    String victim =
        switch (fault) {
          case POWER_OFF_ACTIVE, KILL_WEB_SERVER -> active;
          case POWER_OFF_LEADER -> cluster.status().path("leader").asText();
          case POWER_OFF_PASSIVE -> other(active);
        };
    String observer = other(victim);

    if (fault == Fault.KILL_WEB_SERVER) {
      cluster.lab().script(victim, "kill $(cat /var/run/httpd.pid)");
    } else {
      cluster.lab().powerOff(victim);
    }
    cluster.await("the failure is recorded", () -> hasIncidentAfter(cluster, observer, sinceMs));
    awaitPage(cluster, client);
    if (!cluster.lab().isOn(victim)) {
      cluster.lab().powerOn(victim);
    }
    cluster.settle();
    cluster.await("the incident ends", () -> isOver(cluster, observer));
    awaitPage(cluster, client);
    long clientMs =
        client.failureCount(sinceMs) == 0
            ? 0
            : client.longestOutage(sinceMs).orElseThrow().milliseconds();
    long sinceNoticedMs = 0;
    long sinceConfirmedMs = 0;
    for (JsonNode outages : incidents(cluster, observer).findValues("outages")) {
      for (JsonNode outage : outages) {
        long endMs = outage.get("endMs").asLong();
        if (endMs > sinceMs) {
          sinceNoticedMs = Math.max(sinceNoticedMs, endMs - outage.get("noticedMs").asLong());
          sinceConfirmedMs = Math.max(sinceConfirmedMs, endMs - outage.get("confirmedMs").asLong());
        }
      }
    }
    return new Result(fault, victim.equals(active), clientMs, sinceNoticedMs, sinceConfirmedMs);
  }

  /** Waits until a new request succeeds, and returns a time before that request. */
  private static long awaitPage(LiveCluster cluster, WebMonitor client) throws LabException {
    long sinceMs = System.currentTimeMillis();
    cluster.await("the page is served", () -> client.pageSince(sinceMs).isPresent());
    return sinceMs;
  }

  private String other(String host) {
    return hosts.get((hosts.indexOf(host) + 1) % hosts.size());
  }

  private static boolean hasIncidentAfter(LiveCluster cluster, String host, long sinceMs)
      throws LabException {
    return incidents(cluster, host).findValues("toMs").stream()
        .anyMatch(ms -> ms.asLong() > sinceMs);
  }

  private static boolean isOver(LiveCluster cluster, String host) throws LabException {
    return !incidents(cluster, host).findValuesAsText("to").contains("");
  }

  private static JsonNode incidents(LiveCluster cluster, String host) throws LabException {
    return cluster.json(host, "incident", "list", "--output-as=json");
  }
}
