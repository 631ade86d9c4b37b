package io.rulemaker.node.https;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.FakeCluster;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.status.HealthVerdict;
import io.rulemaker.admin.status.StatusText;
import io.rulemaker.admin.status.StatusView;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.port.NearMiss;
import io.rulemaker.controller.port.NearMissSummary;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.controller.report.RecentCauses;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Voting;
import io.rulemaker.membership.Voting.WitnessVerdict;
import io.rulemaker.node.decision.CauseRunner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the verdict that the status, the metrics and the console share. */
class HealthVerdictTest {
  private final FakeCluster cluster = new FakeCluster();

  @Test
  void everySurfaceReportsOutageWithItsCause() throws Exception {
    configureBannedService();
    assertEquals("OUTAGE: app is down: see 'rulemaker explain app'", assertHealth(false).get(0));

    publishCauses();
    assertEquals(
        "OUTAGE: app is down: cannot run on n1: it is banned by 'never'",
        assertHealth(false).get(0));
    assertEquals("never", problems().get(0).cause().origin().get(0).name());

    cluster
        .cib
        .descendants("primitive")
        .get(0)
        .add("meta_attributes", "m")
        .add("nvpair", "r")
        .set("name", "target-role")
        .set("value", "Stopped");
    assertHealth(true);
  }

  @ParameterizedTest
  @CsvSource({"block, 7, is down", "restart, 7, is down", "block, 1, is not known to be running"})
  void failedServiceIsOutage(String onFail, String exitCode, String state) throws Exception {
    configureBannedService();
    cluster.cib.descendants("rsc_location").get(0).detach();
    cluster
        .cib
        .descendants("primitive")
        .get(0)
        .getOrCreateChild("operations")
        .add("op", "m")
        .set("name", "monitor")
        .set("interval", "10s")
        .set("on-fail", onFail);
    cluster
        .cib
        .descendants("node_state")
        .get(0)
        .add("lrm", "1")
        .getOrCreateChild("lrm_resources")
        .add("lrm_resource", "app")
        .set("class", "ocf")
        .set("provider", "heartbeat")
        .set("type", "Dummy")
        .add("lrm_rsc_op", "app_last_failure_0")
        .set("operation_key", "app_monitor_10000")
        .set("operation", "monitor")
        .set("interval", "10000")
        .set("call-id", "2")
        .set("op-status", "0")
        .set("rc-code", exitCode)
        .set("transition-key", "1:1:0:leader");
    publishCauses();
    String line = assertHealth(false).get(0);
    assertTrue(
        line.startsWith("OUTAGE: app " + state + ": failed on n1; its monitor failed"), line);
  }

  private void configureBannedService() throws Exception {
    cluster.cib =
        FakeCluster.read(
            """
    <cib validate-with="pacemaker-4.0" epoch="1" have-quorum="1" dc-uuid="1"><configuration>
      <crm_config><cluster_property_set id="o">
        <nvpair id="w" name="have-watchdog" value="true"/>
        <nvpair id="t" name="stonith-watchdog-timeout" value="-1"/>
      </cluster_property_set></crm_config>
      <nodes><node id="1" uname="n1"/></nodes>
      <resources><primitive id="app" class="ocf" provider="heartbeat" type="Dummy"/></resources>
      <constraints><rsc_location id="never" rsc="app" node="n1" score="-INFINITY"/></constraints>
    </configuration><status>
      <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>
    </status></cib>""");
  }

  private void publishCauses() throws Exception {
    CompletableFuture<RecentCauses> published = new CompletableFuture<>();
    try (CauseRunner runner =
        new CauseRunner((size, simple) -> Analyzer.IN_PROCESS, published::complete)) {
      runner.onDecided(1, cluster.cib.copy().set("execution-date", "1800000000"), List.of(), 1);
      cluster.findings =
          new Reply.Findings(null, published.get(2, TimeUnit.MINUTES), false)
              .updatedBy(Reply.Findings.NONE);
    }
  }

  /** Asserts the verdict of each surface, and returns the text of the status. */
  private List<String> assertHealth(boolean healthy) throws IOException {
    StatusView view = StatusView.of((Reply.State) cluster.ask(new Command.Query()));
    List<String> lines = new ArrayList<>();
    new StatusText(view.state(), view.cluster(), Set.of(), /* notes= */ false, /* byNode= */ false)
        .write(lines::add);
    String metrics = new String(new Metrics(view, 0, List.of()).text(), StandardCharsets.UTF_8);
    assertEquals(healthy, lines.toString().contains("Healthy"), lines::toString);
    assertEquals(healthy, view.summary().healthy());
    assertEquals(
        healthy ? "ok" : "degraded:",
        Health.check(view.state(), view::health).text().split(" ", 2)[0]);
    assertEquals(healthy, !metrics.contains("rulemaker_problem{kind=\"outage\"} 1.0"));
    assertEquals(healthy, metrics.contains("rulemaker_healthy 1.0"));
    assertEquals(healthy, !metrics.contains("rulemaker_service_down{service=\"app\""));
    assertEquals(healthy ? "ok" : "outage", view.document().at("/problems/0/kind").asText());
    return lines;
  }

  @Test
  void reportsUnreachableWitnessOnce() {
    cluster.links.add(new PeerLink(PeerLink.WITNESS, 0, "w:7820", false, 0, "no response"));

    assertEquals(List.of("witness-down"), witnessProblems(WitnessVerdict.UNKNOWN));
  }

  @Test
  void reportsWitnessUnlessItWouldGrantItsVote() {
    assertEquals(List.of(), witnessProblems(null));
    for (WitnessVerdict verdict : WitnessVerdict.values()) {
      assertEquals(
          verdict == WitnessVerdict.WOULD_GRANT ? List.of() : List.of("witness-no-vote"),
          witnessProblems(verdict));
    }
  }

  @Test
  void oddNumberOfMembersNeedsNoWitnessVote() {
    Members.first(List.of("n1", "n2", "n3"), Map.of(), false).writeTo(cluster.cib);
    assertEquals(List.of(), witnessProblems(WitnessVerdict.NOT_A_VOTER));

    Members.first(List.of("n1", "n2"), Map.of(), true).writeTo(cluster.cib);
    assertEquals(List.of("witness-no-vote"), witnessProblems(WitnessVerdict.NOT_A_VOTER));
  }

  @Test
  void nearMissIsOnlyAppendedToOtherEntries() {
    List<HealthVerdict.Problem> before = problems();
    NearMiss miss = new NearMiss("n2", 4_200, 0);
    cluster.nearMisses.add(new NearMissSummary(miss, System.currentTimeMillis(), 1, 0));

    List<HealthVerdict.Problem> after = problems();
    assertEquals(before, after.subList(0, after.size() - 1));
    assertEquals("near-miss", after.get(before.size()).kind());
  }

  private List<HealthVerdict.Problem> problems() {
    return StatusView.of((Reply.State) cluster.ask(new Command.Query())).health().problems();
  }

  private List<String> witnessProblems(WitnessVerdict verdict) {
    cluster.voting = new Voting(List.of(), verdict);
    return problems().stream()
        .map(HealthVerdict.Problem::kind)
        .filter(kind -> kind.startsWith("witness"))
        .toList();
  }
}
