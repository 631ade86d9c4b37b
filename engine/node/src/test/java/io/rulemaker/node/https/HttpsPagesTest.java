package io.rulemaker.node.https;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.admin.status.StatusView;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.port.NearMiss;
import io.rulemaker.controller.port.NearMissSummary;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.policy.DisabledPolicy;
import io.rulemaker.scheduler.policy.PolicyRecord;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the HTTPS endpoints used by operators and monitoring systems. */
@Timeout(120)
class HttpsPagesTest extends HttpsTest {

  /** Loads the start page and, recursively, every file that it references. */
  @Test
  void servesAllConsoleAssetsWithoutExternalReferences() throws Exception {
    Deque<String> pending = new ArrayDeque<>(List.of("/"));
    Set<String> seen = new TreeSet<>(pending);
    while (!pending.isEmpty()) {
      HttpResponse<String> answer = get(pending.peek());
      assertEquals(200, answer.statusCode(), pending.peek());
      String policy = answer.headers().firstValue("Content-Security-Policy").orElse("");
      assertTrue(policy.startsWith("default-src 'none'; script-src 'self'; "), policy);
      assertFalse(policy.contains("unsafe"), policy);
      String text = answer.body().replace("http://www.w3.org/2000/svg", "");
      if (!pending.poll().endsWith("preact.module.js")) {
        assertFalse(text.contains("://"), "refers to an external URL: " + text);
      }
      Matcher references = Pattern.compile("[\"'](?:/console|\\.)(/[\\w.]+)[\"']").matcher(text);
      while (references.find()) {
        String path = "/console" + references.group(1);
        if (seen.add(path)) {
          pending.add(path);
        }
      }
    }
    assertTrue(seen.contains("/console/preact.module.js") && seen.size() > 6, seen.toString());
  }

  @Test
  void statusListsMostSevereProblemFirstWithRemedy() throws Exception {
    cluster.fencings.add(
        new Reply.Fencing("n2", "off", "n1", 1_795_000_000_000L, "pending", "", 0));
    JsonNode problems = new ObjectMapper().readTree(get("/api/v1/status").body()).get("problems");
    assertEquals("ERROR", problems.get(0).get("severity").asText(), problems.toString());
    assertEquals("[\"db\"]", problems.get(0).get("subjects").toString());
    assertTrue(problems.get(1).get("subjects").toString().contains("no space left"));
    assertEquals("[\"resource\",\"cleanup\"]", problems.get(1).get("remedy").toString());
    assertEquals(
        List.of("outage", "failed", "joining", "fencing", "fencing-disabled"),
        problems.findValuesAsText("kind"));
    cluster.leader = null;
    Thread.sleep(1_100); // Wait for the one-second state cache to expire.
    assertTrue(
        get("/api/v1/status")
            .body()
            .startsWith("{\"problems\":[{\"severity\":\"ERROR\",\"kind\":\"no-leader\""));
  }

  @Test
  void eventStreamSendsEachStatusChange() throws Exception {
    HttpResponse<Stream<String>> answer =
        client()
            .send(
                request("/api/v1/events")
                    .header("Authorization", basic("vera", verasToken))
                    .build(),
                BodyHandlers.ofLines());
    try (Stream<String> lines = answer.body()) {
      Iterator<String> data =
          lines
              .filter(line -> line.startsWith("data: {"))
              .map(line -> line.substring(6))
              .iterator();
      assertEquals("{\"name\":\"vera\",\"role\":\"viewer\"}", data.next());
      assertTrue(data.next().contains("\"leader\":\"n1\""));
      cluster.leader = "n2";
      assertTrue(data.next().contains("\"leader\":\"n2\""));
      cluster.cib = new Element("cib");
      assertTrue(data.next().contains("\"nodes\":[]"));
    }
  }

  @Test
  void statusAndMetricsOmitResourceParameters() throws Exception {
    for (String path : new String[] {"/api/v1/status", "/metrics"}) {
      assertFalse(get(path).body().contains("10.0.0.1"), path);
    }
  }

  @Test
  void metricsShowDepthAndDelayOfMessageQueues() throws Exception {
    List<String> samples =
        get("/metrics").body().lines().filter(it -> it.startsWith("rulemaker_bus_queue")).toList();

    assertEquals(
        List.of(
            "rulemaker_bus_queue_delay_seconds_total{queue=\"control\"} 1.5",
            "rulemaker_bus_queue_depth{queue=\"control\"} 2.0",
            "rulemaker_bus_queue_dropped_total{queue=\"control\"} 1.0",
            "rulemaker_bus_queue_messages_total{queue=\"control\"} 40.0"),
        samples);
  }

  @Test
  void metricsConformToPrometheusFormat() throws Exception {
    cluster.fencings.add(
        new Reply.Fencing("a\"b\\c", "off", "n1", 1_795_000_000_000L, "pending", "", 0));
    HttpResponse<String> answer = get("/metrics");
    assertEquals(Metrics.CONTENT_TYPE, answer.headers().firstValue("Content-Type").orElse(""));
    String declared = "";
    for (String line : answer.body().split("\n")) {
      if (line.startsWith("# TYPE ")) {
        declared = line.split(" ")[2];
      } else if (!line.startsWith("# HELP ")) {
        String value = "([^\"\\\\\\n]|\\\\[\"\\\\n])*";
        String label = "[a-z_]+=\"" + value + "\"";
        assertTrue(
            line.matches(declared + "(\\{" + label + "(," + label + ")*})? ([-+0-9.Ee]+|\\+Inf)"),
            line);
      }
    }
    String metrics = answer.body();
    assertTrue(metrics.contains("rulemaker_quorate 1.0\n"), metrics);
    assertTrue(metrics.contains("rulemaker_leader{node=\"n1\"} 1.0\n"), metrics);
    assertTrue(
        metrics.contains("rulemaker_node_online{kind=\"member\",node=\"n3\"} 0.0\n"), metrics);
    assertTrue(
        metrics.contains(
            "rulemaker_resource_active{agent=\"ocf:pacemaker:Stateful\",node=\"n1\","
                + "resource=\"st\",role=\"promoted\"} 1.0\n"),
        metrics);
    assertTrue(metrics.contains("rulemaker_failed_operations{node=\"n2\"} 1.0\n"), metrics);
    assertTrue(metrics.contains("rulemaker_fencing_pending 1.0\n"), metrics);
    assertTrue(metrics.contains("{node=\"a\\\"b\\\\c\"}"), metrics);
    assertTrue(metrics.contains("rulemaker_configuration_epoch 5.0\n"), metrics);
    assertEquals(
        metrics.lines().filter(line -> !line.startsWith("#")).count(),
        metrics
            .lines()
            .filter(line -> !line.startsWith("#"))
            .map(line -> line.substring(0, line.lastIndexOf(' ')))
            .distinct()
            .count(),
        "a series is reported twice");
  }

  @Test
  void metricsCountNearMissesAfterTheirNoticeHasExpired() throws Exception {
    cluster.nearMisses.add(new NearMissSummary(new NearMiss("n2", 4_200, 0), 5_000, 3, 1));
    StatusView view = StatusView.of((Reply.State) cluster.ask(new Command.Query()));

    assertEquals(
        List.of(
            "rulemaker_near_miss_duration_seconds{node=\"n2\"} 4.2",
            "rulemaker_near_miss_timestamp_seconds{node=\"n2\"} 5.0",
            "rulemaker_near_misses_total{local_stall=\"false\",node=\"n2\"} 2.0",
            "rulemaker_near_misses_total{local_stall=\"true\",node=\"n2\"} 1.0"),
        new String(new Metrics(view, 0, List.of()).text(), StandardCharsets.UTF_8)
            .lines()
            .filter(line -> line.startsWith("rulemaker_near_miss"))
            .toList());
  }

  @Test
  void alertsAndDashboardUseOnlyExistingMetrics() throws Exception {
    Set<String> known = new TreeSet<>();
    StatusView view = StatusView.of((Reply.State) cluster.ask(new Command.Query()));
    new Metrics(view, 0, List.of())
        .snapshots()
        .forEach(metric -> known.add(metric.getMetadata().getName()));
    for (String file : List.of("alerts.yml", "dashboard.json")) {
      String text = Files.readString(Path.of("../../docs/monitoring", file));
      Set<String> watched =
          Pattern.compile("\\brulemaker_\\w+")
              .matcher(text)
              .results()
              .map(MatchResult::group)
              .collect(Collectors.toCollection(TreeSet::new));
      assertTrue(watched.size() > 5, file);
      watched.removeAll(known);
      assertEquals(Set.of(), watched, file);
    }
  }

  @Test
  void healthEndpointAnswersAnonymousClientWithoutDetails() throws Exception {
    String fencing = "{\"values\":{\"stonith-enabled\":\"true\"}}";
    assertEquals(
        200,
        post("/api/v1/configuration/properties?force=true", basic("alice", alicesToken), fencing)
            .statusCode());
    Thread.sleep(1_100); // Wait for the one-second state cache to expire.
    HttpResponse<String> answer = send(request("/health"));
    assertEquals(200, answer.statusCode());
    assertEquals("degraded: outage hint failed joining\n", answer.body());
    assertEquals(405, send(request("/health").DELETE()).statusCode());
    HttpResponse<String> head =
        send(request("/health").method("HEAD", HttpRequest.BodyPublishers.noBody()));
    assertEquals(200, head.statusCode());
    assertEquals("", head.body());
  }

  @Test
  void healthAndMetricsShowDisabledFencing() throws Exception {
    HttpResponse<String> answer = send(request("/health"));
    assertEquals(200, answer.statusCode());
    assertEquals("degraded: fencing-disabled outage failed joining\n", answer.body());
    String sample = "rulemaker_safety_warning{kind=\"fencing-disabled\",node=\"\"} 1";
    assertTrue(get("/metrics").body().contains(sample));
  }

  @Test
  void healthAndMetricsShowUnreachableNodeAsUnknown() throws Exception {
    cluster.members = List.of("n2");

    String health = send(request("/health")).body();
    assertTrue(health.startsWith("degraded: fencing-disabled node-unknown outage "), health);
    String metrics = get("/metrics").body();
    assertTrue(
        metrics.contains("rulemaker_node_unknown{kind=\"member\",node=\"n1\"} 1.0"), metrics);
    assertTrue(metrics.contains("rulemaker_resource_unknown{resource=\"apache\"} 1.0"), metrics);
    assertTrue(
        metrics.contains("rulemaker_resource_instances_active{resource=\"apache\"} 0.0"), metrics);
  }

  @Test
  void healthAndMetricsShowDisabledPolicies() throws Exception {
    PolicyRecord.NONE
        .with(new DisabledPolicy("a.drl", "1", false, "it failed"))
        .with(new DisabledPolicy("b.drl", "2", false, "it failed"))
        .writeTo(cluster.cib);
    String health = send(request("/health")).body();
    assertTrue(health.startsWith("degraded: fencing-disabled policy-disabled outage "), health);
    String metrics = get("/metrics").body();
    assertTrue(metrics.contains("rulemaker_policy_disabled{file=\"b.drl\""), metrics);
    assertEquals(
        1,
        metrics.lines().filter(line -> line.contains("warning{kind=\"policy-disabled\"")).count());
  }

  @Test
  void metricsSumFailCountsOfAllOperations() throws Exception {
    NodeState node = new StatusDocument(cluster.cib).nodeState("n1");
    node.setAttribute("fail-count-web#start_0", "1");
    node.setAttribute("fail-count-web#monitor_10000", "2");
    node.setAttribute("fail-count-vip#start_0", "INFINITY");

    String metrics = get("/metrics").body();

    assertTrue(metrics.contains("fail_count{node=\"n1\",resource=\"web\"} 3.0\n"), metrics);
    assertTrue(metrics.contains("fail_count{node=\"n1\",resource=\"vip\"} +Inf\n"), metrics);
  }

  @Test
  void healthEndpointReportsEveryKindOfProblem() throws Exception {
    cluster.links.add(new PeerLink(PeerLink.WITNESS, 0, "w:7820", false, 0, "no response"));
    HttpResponse<String> answer = send(request("/health"));
    assertEquals(200, answer.statusCode());
    assertTrue(answer.body().matches("degraded: .*witness-down.*\n"), answer.body());
  }

  @Test
  void healthEndpointReturns503WithoutLeader() throws Exception {
    cluster.leader = null;
    HttpResponse<String> answer = send(request("/health"));
    assertEquals(503, answer.statusCode());
    assertEquals("no-leader\n", answer.body());
  }

  @Test
  void explainsResourcePlacement() throws Exception {
    JsonNode json = new ObjectMapper().readTree(get("/api/v1/resources/vip/explanation").body());
    assertTrue(json.get("nodes").size() == 3, json.toString());
    assertEquals(404, get("/api/v1/resources/nothing%3Cb%3E/explanation").statusCode());
  }

  @Test
  void rejectsUnknownQueryParameterOnEveryGetRoute() throws Exception {
    Router router = new Router(null);
    new HttpsApi("n1", null, null, null, null, null, null, null).addRoutes(router);
    for (Router.Route route : router.routes()) {
      if (route.method().equals("GET")) {
        String path = route.path().replaceAll("\\{\\w+}", "vip") + "?node=n1";
        HttpResponse<String> response =
            send(request(path).header("Authorization", basic("alice", alicesToken)));
        assertEquals(400, response.statusCode(), path);
        assertTrue(response.body().contains("Invalid query parameter 'node=n1'"), response.body());
      }
    }
  }

  @Test
  void rejectsUnknownPathsAndMethods() throws Exception {
    assertEquals(404, get("/etc/passwd").statusCode());
    assertEquals(400, get("/..%2f..%2fetc/passwd").statusCode());
    assertEquals(404, get("/console/../openapi.json").statusCode());
    assertEquals(404, get("/console/missing.js").statusCode());
    assertEquals(405, get("/ask").statusCode());
  }
}
