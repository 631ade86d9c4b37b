package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.status.ConnectionState;
import io.rulemaker.admin.status.IntegrationReport;
import io.rulemaker.admin.status.StatusView;
import io.rulemaker.analysis.verify.ConfigurationVerifier;
import io.rulemaker.cib.integration.DeliveryOutcome;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.node.https.Metrics;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the commands that configure integrations, including those in the documentation. */
class IntegrationCommandTest extends LiveConnectionTest {

  @Test
  void documentedCommandsSucceed() throws IOException {
    List<String> commands =
        Files.readAllLines(Path.of("../../docs/how-to/integrations.md")).stream()
            .filter(line -> line.matches("# rulemaker (integration|configure) .*"))
            .map(line -> line.replace("# rulemaker ", ""))
            .toList();
    assertTrue(commands.size() > 7, commands.toString());
    for (String command : commands) {
      assertEquals(0, run(command.split(" ")), command + ": " + errors);
    }
    assertEquals(10, Integration.of(cluster.cib).size());
  }

  @Test
  void listHidesSecrets() {
    run("integration", "add", "a", "webhook", "url=https://x.org/T0/s3cret", "token=s3cret");
    assertEquals(0, run("integration", "list"));
    assertTrue(output.contains("https://x.org/"), output);
    assertFalse(output.contains("s3cret"), output);
  }

  @Test
  void rejectsMissingOrUnknownParameters() {
    assertEquals(64, run("integration", "add", "a", "webhook"));
    assertTrue(errors.contains("add url="), errors);
    assertEquals(64, run("integration", "add", "a", "syslog", "server=x", "port=5"));
    assertTrue(errors.contains("'port'"), errors);
    assertEquals(64, run("integration", "add", "a", "pigeon"));
    assertEquals(64, run("integration", "add", "a", "syslog", "server=x", "events=all"));
  }

  @Test
  void listStatusAndMetricsShowResultAndConnection() throws IOException {
    run("integration", "add", "--receive", "rack", "mqtt", "server=b", "topic=t");
    run("integration", "list");
    assertTrue(output.contains("state unknown"), output);
    IntegrationReport.Result last =
        new IntegrationReport.Result(DeliveryOutcome.REJECTED, "not JSON", 0);
    IntegrationReport report =
        new IntegrationReport(
            ConnectionState.DISCONNECTED,
            "timed out",
            last,
            0,
            IntegrationReport.Totals.NONE.plus(last));
    NodeState.of(cluster.cib, "n1").setAttribute("integration-rack", report.text(), true, null);

    String summary = "disconnected; last result: rejected; 0 delivered, 0 retried, 1 rejected";
    run("integration", "list");
    assertTrue(output.contains("FAILING: timed out") && output.contains(summary), output);
    run("status");
    assertTrue(output.contains("rack is failing: timed out") && output.contains(summary), output);
    run("integration", "list", "--json");
    assertTrue(output.contains("\"disconnected\"") && output.contains("\"outcome\""), output);
    String metrics =
        new String(
            new Metrics(StatusView.of(cluster.state()), 0, List.of()).text(),
            StandardCharsets.UTF_8);
    for (String sample :
        List.of(
            "connection{integration=\"rack\",state=\"disconnected\"} 1",
            "last_result{integration=\"rack\",result=\"rejected\"} 1",
            "deliveries_total{integration=\"rack\",node=\"n1\",result=\"rejected\"} 1",
            "failing{integration=\"rack\"} 1")) {
      assertTrue(metrics.contains("rulemaker_integration_" + sample), metrics);
    }
  }

  @Test
  void rejectsAuthorityThatWouldNotBeUsed() {
    for (String parameters :
        List.of(
            "webhook url=http://x.org/",
            "mqtt server=x topic=t",
            "syslog server=x",
            "kafka brokers=x topic=t security.protocol=PLAINTEXT")) {
      assertEquals(64, run(("integration add a " + parameters + " ca={secret:ca}").split(" ")));
      assertTrue(errors.contains("ca requires TLS"), errors);
    }
    assertEquals(64, run("integration", "add", "a", "webhook", "url=https://x.org", "ca=/ca.pem"));
    assertTrue(errors.contains("{secret:NAME}"), errors);
  }

  @Test
  void removesIntegration() {
    run("integration", "add", "a", "syslog", "server=x");
    run("integration", "add", "b", "syslog", "server=y");
    assertEquals(0, run("configure", "delete", "a"));
    assertEquals(List.of("b"), Integration.of(cluster.cib).stream().map(Integration::id).toList());
    refused(105, "configure", "delete", "a");
  }

  @Test
  void storesAndListsSecretReference() {
    run("integration", "add", "a", "webhook", "url={secret:no-such-hook}");
    run("integration", "list");
    assertTrue(output.contains("url={secret:no-such-hook}"), output);
    assertEquals(69, run("integration", "test", "a"));
    assertTrue(errors.contains("cannot read the secret 'no-such-hook'"), errors);
  }

  @Test
  void secretReferenceSurvivesCrmSyntax() {
    run("configure", "primitive", "p", "ocf:heartbeat:Dummy", "params", "fake=a:{secret:db}@b");
    run("configure", "show", "p");
    assertTrue(output.contains("a:{secret:db}@b"), output + errors);
  }

  @Test
  void verifierReportsInvalidIntegration() {
    new Integration("a", Integration.Kind.WEBHOOK, false, Map.of("url", "file:///etc"))
        .putInto(cluster.cib.child("configuration"));
    String problems = ConfigurationVerifier.verify(cluster.cib).toString();
    assertTrue(problems.contains("invalid url"), problems);
  }
}
