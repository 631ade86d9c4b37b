package io.rulemaker.tools.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.tools.LiveCalls;
import io.rulemaker.tools.common.ToolException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code stonith_admin} after n3 was powered off a minute ago and n2 could not be fenced. */
class StonithAdminTest {
  private final LiveCalls calls = new LiveCalls();
  private final long fencedMs = System.currentTimeMillis() - 60_000;

  @BeforeEach
  void fence() {
    calls.cluster.members = List.of("n1", "n2");
    calls.cluster.fencings.add(new Reply.Fencing("n3", "off", "n1", fencedMs, "done", "", 5));
    calls.cluster.fencings.add(new Reply.Fencing("n2", "off", "n1", fencedMs + 1, "failed", "", 5));
  }

  @ParameterizedTest
  @CsvSource({
    "--fence n3, n3, off",
    "--fence n3 --tolerance 5s, n3, off",
    "--fence n2 --tolerance 1h, n2, off",
    "--reboot n3 --tolerance 1h, n3, reboot",
    "--unfence n3, n3, on"
  })
  void sendsFencingRequestWithSelectedAction(String options, String node, String action) {
    assertEquals(
        List.of(new Command.FenceNow(node, action)), calls.commands("stonith_admin " + options));
  }

  @Test
  void toleranceSkipsRepeatedFencingUnlessNodeHasRejoined() {
    assertEquals(List.of(), calls.commands("stonith_admin -F n3 --tolerance 1h"));
    calls.cluster.members = List.of("n1", "n2", "n3");
    assertEquals(1, calls.commands("stonith_admin -F n3 --tolerance 1h").size());
  }

  @Test
  void reportsRefusedFencing() {
    calls.cluster.refusals.add(new Reply.Refused(Reply.Kind.INVALID, "no device"));

    assertEquals(
        new LiveCalls.Result(65, "stonith_admin: no device\n"), calls.run("stonith_admin -F n2"));
  }

  @Test
  void confirmsThatNodeIsDown() {
    assertEquals(List.of(new Command.ConfirmDown("n3")), calls.commands("stonith_admin -C n3"));
  }

  @Test
  void printsFencingHistory() {
    assertLinesMatch(
        List.of(
            "turning off of n3 successful: .*", "turning off of n2 failed: .*", "2 events found"),
        calls.output("stonith_admin -H * --verbose").lines().toList());
    assertEquals(fencedMs / 1000 + "\n", calls.output("stonith_admin -H * -q"));
    assertEquals("Node n2 has never been fenced\n", calls.output("stonith_admin -h n2"));
    assertTrue(calls.output("stonith_admin -n -h 3").startsWith("Node 3 last fenced at: "));
  }

  @Test
  void printsSameEventsAsCrmMon() {
    calls.cluster.fencings.clear();
    calls.cluster.fencings.add(new Reply.Fencing("n2", "off", "n1", 1000, "failed", "no reply", 5));
    calls.cluster.fencings.add(new Reply.Fencing("n3", "off", "n1", 2000, "confirmed", "", 5));
    List<String> events = calls.output("stonith_admin -H * -V").lines().limit(2).toList();
    assertLinesMatch(
        List.of(
            "turning off of n2 failed \\(no reply\\): client=.*",
            "turning off of n3 successful: delegate=a human, client=.*"),
        events);
    String status = calls.output("crm_mon -1 --fence-history=3");
    events.forEach(event -> assertTrue(status.contains(event), status));
  }

  @Test
  void lastCommandApplies() {
    assertEquals(
        List.of(new Command.FenceNow("n2", "off")),
        calls.commands("stonith_admin -F n3 -B n3 -F n2"));
  }

  @Test
  void forwardsTagAndCleanupOptionsToCluster() {
    assertEquals(
        List.of(new Command.FenceNow("n2", "off", "drbd")),
        calls.commands("stonith_admin -F n2 --tag drbd"));
    assertEquals(
        List.of(new Command.ClearFencingHistory(null)), calls.commands("stonith_admin -H * -c"));
  }

  @Test
  void replacesAndDeletesFencingLevels() {
    addDevice();
    calls.output("stonith_admin -r n2 -i 1 -v power");
    calls.output("stonith_admin -r n2 -i 1 -v power");
    calls.output("stonith_admin -r rack=b -i 2 -v power");
    calls.output("stonith_admin -r @n.* -i 3 -v power");
    assertEquals(105, calls.run("stonith_admin -r n2 -i 4 -v missing").code());
    calls.output("stonith_admin -d @n.* -i 3");

    assertEquals(
        List.of("1 n2 power", "2 b power"),
        calls.cluster.cib.descendants("fencing-level").stream()
            .map(
                level ->
                    String.join(
                        " ",
                        level.get("index"),
                        level.get("target", level.get("target-value")),
                        level.get("devices")))
            .toList());
  }

  @Test
  void queriesTheAgentOfADevice(@TempDir Path agents) throws IOException {
    addDevice();
    Path agent = agents.resolve("fence_ipmilan");
    Files.writeString(agent, "#!/bin/sh\ngrep -q action=list && echo n2,\n");
    assertTrue(agent.toFile().setExecutable(true));
    DeviceQuery query = new DeviceQuery(calls.admin().state(), agents);

    assertEquals("n2,", query.run("power", "list", 60).strip());
    assertThrows(ToolException.class, () -> query.run("power", "monitor", 60));
    assertEquals(105, calls.run("stonith_admin -Q missing").code());
  }

  private void addDevice() {
    calls
        .cluster
        .cib
        .child("configuration")
        .child("resources")
        .add("primitive", "power")
        .set("class", "stonith")
        .set("type", "fence_ipmilan")
        .add("instance_attributes", "power-parameters")
        .addPair("power-hosts", "pcmk_host_list", "n2");
  }

  @Test
  void listsDevicesByTarget() {
    addDevice();

    assertEquals("power\n1 fence device found\n", calls.output("stonith_admin -L"));
    assertEquals("power\n1 fence device found\n", calls.output("stonith_admin -l n2"));
    assertEquals("0 fence devices found\n", calls.output("stonith_admin -l n3"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"-R power -a fence_ipmilan", "-F n2 --delay=-1"})
  void rejectsUnsupportedRequest(String options) {
    assertEquals(3, calls.run("stonith_admin " + options).code());
    assertEquals(List.of(), calls.cluster.receivedCommands);
  }
}
