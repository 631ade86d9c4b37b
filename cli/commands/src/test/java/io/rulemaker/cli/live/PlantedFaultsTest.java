package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.controller.report.RuntimeFacts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests common configuration mistakes: {@code survive} reports the affected resources and a command
 * that fixes the mistake, and running that command removes the risk.
 */
class PlantedFaultsTest extends LiveConnectionTest {
  private static final String HEALTHY_CLUSTER =
      """
      node n1
      node n2
      node n3
      primitive power stonith:fence_ipmilan
      primitive web ocf:heartbeat:apache op monitor interval=10s
      location web-here web 100: n1
      """;

  @TempDir Path directory;

  private void begin(String fault) throws Exception {
    Path file = directory.resolve("planted.crm");
    Files.writeString(file, HEALTHY_CLUSTER + fault);
    cluster.begin(file, List.of("n1", "n2", "n3"));
    cluster.carriesOut = true;
  }

  private JsonNode forecast(String failure) throws Exception {
    run("survive", "--live", "--json");
    for (JsonNode each : new ObjectMapper().readTree(output)) {
      if (each.path("failure").asText().equals(failure)) {
        return each;
      }
    }
    throw new AssertionError("No forecast for '" + failure + "': " + output + errors);
  }

  /**
   * Asserts that {@code survive} reports the impact of a failure, applies the suggested fix, and
   * asserts that the impact is gone.
   *
   * @param kind the report field that lists the impact, such as {@code stopped}
   */
  private void assertRemedied(String failure, String kind, String impact, String remedy)
      throws Exception {
    JsonNode found = forecast(failure);
    assertEquals(impact, found.path(kind).toString(), found.toString());
    assertEquals(remedy, found.path("remedy").asText());
    ok(remedy.split(" "));
    assertEquals("[]", forecast(failure).path(kind).toString());
  }

  @Test
  void suggestsWorkingFixForForgottenBan() throws Exception {
    begin("location cli-ban-web-on-n2 web -inf: n2\nlocation cli-ban-web-on-n3 web -inf: n3\n");
    assertRemedied("node n1 loses power", "stopped", "[\"web\"]", "resource clear web");
  }

  @Test
  void suggestsWorkingFixForNodeWithoutFenceDevice() throws Exception {
    begin("");
    ok("resource", "param", "power", "pcmk_host_list=n2,n3");
    assertRemedied(
        "node n1 loses power",
        "unfenceable",
        "[\"n1\"]",
        "resource param power pcmk_host_list=n2,n3,n1");
  }

  @Test
  void suggestsWorkingFixForCloneWithoutInterleave() throws Exception {
    begin(
        """
        primitive lock ocf:pacemaker:controld op monitor interval=10s
        primitive files ocf:heartbeat:Filesystem op monitor interval=10s
        clone locks lock
        clone all-files files
        order lock-first inf: locks all-files
        """);
    assertRemedied(
        "resource lock fails once",
        "restarted",
        "[\"files\"]",
        "resource meta all-files interleave=true");
  }

  @Test
  void suggestsWorkingFixForTwoServicesSharingDisk() throws Exception {
    String disk = "ocf:heartbeat:Filesystem params device=/dev/drbd1 fstype=ext4 directory=";
    begin(
        "primitive data %s/data op monitor interval=10s\n".formatted(disk)
            + "primitive log %s/log op monitor interval=10s\n".formatted(disk)
            + "location a data 100: n1\nlocation b log 100: n1\n"
            + "location c data 50: n3\nlocation d log 50: n2\n");
    assertRemedied(
        "node n1 loses power",
        "multipleActive",
        "[\"data\",\"log\"]",
        "configure colocation log-with-data inf: log data");
  }

  @Test
  void detectsMissingRedundantLink() throws Exception {
    begin("");
    String failure = "the only link between members fails";
    cluster.playLosses(new RuntimeFacts(1, 1_000, 5_000, null));
    JsonNode found = forecast(failure);
    assertEquals("[\"web\"]", found.path("stopped").toString());
    assertTrue(found.path("advice").asText().contains("a second network"), found::toString);
    cluster.playLosses(new RuntimeFacts(2, 1_000, 5_000, null));
    assertEquals(0, run("survive", "--live", "--all"), output);
    assertFalse(output.contains("link"), output);
  }

  @Test
  void statusAndSurviveGiveTheSameVerdictForTheCurrentState() throws Exception {
    begin("primitive ip ocf:heartbeat:IPaddr2 op monitor interval=10s\ngroup site ip web\n");
    cluster.playLosses(new RuntimeFacts(2, 1_000, 5_000, null));
    String powered = "if no host loses power together with its management controller";
    assertVerdict("yes, " + powered);

    cluster.playLosses(new RuntimeFacts(1, 1_000, 5_000, null));
    assertVerdict(
        "yes, if the only network between the members is itself redundant, and " + powered);

    cluster.quorate = false;
    assertVerdict("no, the cluster has no quorum");
  }

  @Test
  void statusDoesNotShowTheVerdictOfAnEarlierConfiguration() throws Exception {
    begin("");
    cluster.playLosses(new RuntimeFacts(2, 1_000, 5_000, null));
    ok("resource", "param", "power", "pcmk_host_list=n2,n3");
    run("status");
    assertTrue(output.contains("Survives any single failure: unknown"), output);
  }

  @Test
  void forecastCountsNoVoteForAWitnessThatIsDown() throws Exception {
    Path file = directory.resolve("two.crm");
    Files.writeString(file, HEALTHY_CLUSTER.replace("node n3", "property witness=w:7820"));
    cluster.begin(file, List.of("n1", "n2"));
    assertEquals("[]", forecast("node n2 loses power").path("stopped").toString());
    cluster.links.add(new PeerLink(PeerLink.WITNESS, 0, "w:7820", false, 0, "no response"));
    assertEquals("[\"web\"]", forecast("node n2 loses power").path("stopped").toString());
  }

  @Test
  void forecastUsesConfiguredVoteWeights() throws Exception {
    begin("");
    QuorumCounter.Settings weighted =
        new QuorumCounter.Settings(
            Map.of("n2", 3),
            /* twoNode= */ false,
            /* waitForAll= */ false,
            /* autoTieBreaker= */ false,
            null,
            0,
            /* allowDownscale= */ false);
    cluster.playLosses(new RuntimeFacts(2, 1_000, 5_000, weighted));
    assertEquals("[\"web\"]", forecast("node n2 loses power").path("stopped").toString());
  }

  private void assertVerdict(String verdict) {
    for (String command : List.of("status", "survive --live")) {
      run(command.split(" "));
      assertTrue(output.contains("Survives any single failure: " + verdict + "\n"), output);
    }
  }
}
