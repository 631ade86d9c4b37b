package io.rulemaker.node.https;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.fixtures.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Verifies that the documented dashboard and alert rules work in a real Prometheus. */
@Timeout(120)
@Tag("system")
class PrometheusTest extends HttpsTest {
  private static final Path MONITORING = Path.of("../../docs/monitoring").toAbsolutePath();
  private static final Path PROGRAM = Path.of("/usr/bin/prometheus");

  private static final String CONFIGURATION =
      """
      global: {scrape_interval: 1s, evaluation_interval: 1s}
      rule_files: [%s]
      scrape_configs:
        - job_name: demo
          scheme: https
          basic_auth: {username: vera, password: %s}
          tls_config: {ca_file: %s, server_name: localhost}
          static_configs: [{targets: ['127.0.0.1:%d']}]
      """;

  private int port;

  @Test
  void documentedQueriesWorkInRealPrometheus() throws Exception {
    assumeTrue(Files.isExecutable(PROGRAM), "prometheus is not installed");
    cluster.playLosses();
    new StatusDocument(cluster.cib).nodeState("n2").setAttribute("fail-count-db#start_0", "1");
    Process prometheus = start();
    try {
      while (query("rulemaker_quorate").isEmpty()) {
        assertTrue(prometheus.isAlive(), () -> "Prometheus exited:  " + log());
        Thread.sleep(200);
      }
      JsonNode dashboard =
          new ObjectMapper().readTree(MONITORING.resolve("dashboard.json").toFile());
      for (JsonNode expression : dashboard.findValues("expr")) {
        String promQl = expression.asText().replace("$cluster", "demo");
        assertFalse(query(promQl).isEmpty(), promQl);
      }
      assertEquals(List.of(), rulesThatFail());
    } finally {
      prometheus.destroyForcibly().waitFor();
    }
  }

  private Process start() throws IOException {
    port = FreePorts.one();
    Path configuration = directory.resolve("prometheus.yml");
    Files.writeString(
        configuration,
        CONFIGURATION.formatted(
            MONITORING.resolve("alerts.yml"), verasToken, trustFile(), address().getPort()));
    return new ProcessBuilder(
            PROGRAM.toString(),
            "--config.file=" + configuration,
            "--storage.tsdb.path=" + directory.resolve("data"),
            "--web.listen-address=127.0.0.1:" + port)
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("log").toFile())
        .start();
  }

  private String log() {
    try {
      return Files.readString(directory.resolve("log"));
    } catch (IOException e) {
      return e.toString();
    }
  }

  private JsonNode query(String expression) throws Exception {
    String encoded = URLEncoder.encode(expression, StandardCharsets.UTF_8);
    return ask("query?query=" + encoded).path("data").path("result");
  }

  private List<String> rulesThatFail() throws Exception {
    List<String> failing = new ArrayList<>();
    for (JsonNode rule : ask("rules").at("/data/groups/0/rules")) {
      if (rule.path("health").asText().equals("err")) {
        failing.add(rule.path("name").asText() + ": " + rule.path("lastError").asText());
      }
    }
    return failing;
  }

  /** Calls the Prometheus API; returns an empty object while Prometheus is still starting. */
  private JsonNode ask(String what) throws Exception {
    URI address = URI.create("http://127.0.0.1:" + port + "/api/v1/" + what);
    try {
      return new ObjectMapper()
          .readTree(
              HttpClient.newHttpClient()
                  .send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofInputStream())
                  .body());
    } catch (IOException e) {
      return new ObjectMapper().createObjectNode();
    }
  }
}
