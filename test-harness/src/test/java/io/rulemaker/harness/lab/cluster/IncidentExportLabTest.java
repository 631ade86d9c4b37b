package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.analysis.history.TimelineBuilder;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.scenarios.ScenarioReader;
import io.rulemaker.scenarios.replay.Replay;
import io.rulemaker.scenarios.replay.ReplayListener;
import io.rulemaker.scenarios.replay.ReplayResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exports incidents of real hosts, and verifies that their replays make the same decisions. */
@Tag("long")
class IncidentExportLabTest {
  private static final List<String> NODES = List.of("node1", "node2", "node3");
  private static final String AGENT = "ocf:heartbeat:Dummy";
  private static final Path TUTORIAL = Path.of("../docs/tutorials/fix-a-policy.md");

  @TempDir Path directory;
  private LiveCluster cluster;

  /** The node on which the service runs before the incident. */
  private String victim;

  private String observer;
  private Set<String> earlierIncidents;

  @Test
  void exportedIncidentsReplayWithSameDecisions() throws Exception {
    try (LiveCluster started = LiveCluster.startWithLongTimeout("export", LabPlan.numbered(3))) {
      cluster = started;
      cluster.load(
          "node1",
          """
          primitive power stonith:fence_lab op monitor interval=60s
          primitive ledger ocf:heartbeat:Dummy params state=/run/ledger fake="password=sesame99" op monitor interval=1s
          property stonith-enabled=true stonith-action=off
          rsc_defaults resource-stickiness=100
          """);
      for (boolean leader : List.of(false, true)) {
        prepare(leader);
        cluster.lab().powerOff(victim);
        assertReplays(leader ? "leader" : "follower", "node-lost: [" + victim);
        cluster.lab().powerOn(victim);
      }
      prepare(false);
      cluster.lab().run(victim, "rm", "/run/ledger");
      assertReplays("monitor", "service-fails");

      prepare(false);
      cluster.lab().faults().agent(victim, AGENT, "stop", "fail");
      cluster.lab().run(victim, "rm", "/run/ledger");
      assertReplays("stop", "operation: stop");
      cluster.lab().powerOn(victim);
      followTutorial();
    }
  }

  private void followTutorial() throws Exception {
    cluster.settle();
    String text =
        Files.readString(TUTORIAL).replaceFirst("(?s).*?(package site.*?\nend\n).*", "$1");
    cluster.command(observer, "node", "attribute", "node1", "certified=yes");
    cluster.command(observer, "node", "attribute", "node2", "certified=true");
    cluster.command(
        observer,
        "policy",
        "load",
        "--wait",
        Files.writeString(directory.resolve("certified.drl"), text).toString());
    awaitEndOfIncident();
    cluster.command(observer, "node", "standby", "node1");
    Path scenario = assertReplays("ban", "running: {ledger: []}");

    Files.writeString(
        scenario, Files.readString(scenario).replace("{ledger: []}", "{ledger: node2}"));
    assertThrows(
        LabException.class, () -> cluster.command(observer, "replay", scenario.toString()));
    Path policy = scenario.resolveSibling("policies/certified.drl");
    Files.writeString(
        policy, Files.readString(policy).replace("== \"yes\"", "in ( \"yes\", \"true\" )"));
    cluster.command(
        observer, "policy", "test", "--fail-uncovered", scenario.getParent().toString());
    cluster.command(observer, "policy", "load", "--wait", policy.toString());
    assertEquals(Set.of("node2"), cluster.nodesOf("ledger"));
  }

  /** Moves the service to the leader or to a follower. */
  private void prepare(boolean onLeader) throws LabException {
    cluster.settle();
    String leader = cluster.status().path("leader").asText();
    List<String> followers = NODES.stream().filter(node -> !node.equals(leader)).toList();
    victim = onLeader ? leader : followers.get(0);
    observer = followers.get(1);
    if (!cluster.nodesOf("ledger").contains(victim)) {
      cluster.command(observer, "resource", "move", "ledger", victim, "--wait");
      cluster.command(observer, "resource", "clear", "ledger", "--wait");
    }
    awaitEndOfIncident();
  }

  private void awaitEndOfIncident() throws LabException {
    Lab.pause(Incident.QUIET_MS + 2_000);
    earlierIncidents = Set.copyOf(incidents().findValuesAsText("id"));
  }

  private JsonNode incidents() throws LabException {
    return cluster.json(observer, "incident", "list", "--json");
  }

  private Path assertReplays(String name, String expectedText) throws Exception {
    cluster.await(
        "the incident is recorded",
        () -> {
          JsonNode latest = incidents().path(0);
          return !latest.path("outages").isEmpty()
              && !earlierIncidents.contains(latest.path("id").asText())
              && (name.equals("ban") || !latest.at("/outages/0/to").asText().isEmpty());
        });
    cluster.settle();
    Path export = directory.resolve(name);
    cluster.command(observer, "incident", "export", "--out", export.toString());
    Path scenario = export.resolve("scenario.yaml");
    String text = Files.readString(scenario);
    System.out.println(text);
    assertTrue(text.contains(expectedText), text);
    assertFalse(Files.readString(export.resolve("cluster.xml")).contains("sesame99"));

    TimelineBuilder replayed = new TimelineBuilder(0);
    ReplayResult result =
        Replay.run(
            ScenarioReader.read(scenario),
            new ReplayListener() {
              @Override
              public void onMessage(long timeMs, Message message) {
                if (message instanceof Effect.Decided) {
                  replayed.take(timeMs, message);
                }
              }
            });
    assertEquals(List.of(), result.failures(), text);
    assertEquals(
        actions(incidents().at("/0/decisions")),
        actions(new ObjectMapper().valueToTree(replayed.build().events())),
        text);
    return scenario;
  }

  /**
   * Returns the actions that decisions have planned, with their nodes but without their reasons.
   */
  private static Set<String> actions(JsonNode decisions) {
    Set<String> actions = new TreeSet<>();
    decisions.forEach(
        decision ->
            decision
                .path("details")
                .forEach(line -> actions.add(line.asText().replaceFirst("( \\)| ').*", ""))));
    // Depending on timing, another decision repeats the remaining half of a move.
    for (String action : List.copyOf(actions)) {
      if (action.contains(" -> ")) {
        actions.remove(action.replaceFirst("\\w+ (\\S+) .* -> ", "Start $1 ( "));
      }
    }
    return actions;
  }
}
