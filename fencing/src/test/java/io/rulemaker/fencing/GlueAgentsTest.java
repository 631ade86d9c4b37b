package io.rulemaker.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the distribution's {@code external/ipmi} plugin, with a script in place of {@code
 * ipmitool}.
 */
@Tag("system")
class GlueAgentsTest {
  @TempDir Path directory;

  private final ProcessRunner processes = new ProcessRunner(200, 1);
  private final FenceAgents agents = new FenceAgents(Path.of("/usr/sbin"), processes);

  @BeforeEach
  void installIpmitool() throws IOException {
    assumeTrue(Files.exists(Path.of("/usr/sbin/stonith")), "cluster-glue is not installed");
    Path tool = directory.resolve("ipmitool");
    Files.writeString(
        tool,
        """
        #!/bin/sh
        case "$*" in
          *"-U stranger"*) exit 1 ;;
          *status) echo "Chassis Power is on" ;;
          *) echo "$*" | sed 's/.*-H \\([^ ]*\\).* power/\\1/' >> "$0.log" ;;
        esac
        """);
    assertTrue(tool.toFile().setExecutable(true));
  }

  @AfterEach
  void closeRunner() {
    processes.close();
  }

  private FencingConfiguration board(String user) {
    return FakeAgents.configuration(
        "n1",
        "primitive board stonith:external/ipmi params hostname=n2 ipaddr=board2 passwd=p userid=%s ipmitool=%s"
            .formatted(user, directory.resolve("ipmitool")));
  }

  private FencingResult fence(String user, String target, String action) {
    DeviceActions actions = new DeviceActions(agents, System::currentTimeMillis);
    CompletableFuture<FencingResult> result = new CompletableFuture<>();
    new DeviceFencer(() -> board(user), actions, new DeviceTargets(actions, () -> 0), null, () -> 0)
        .fence(
            new FencingRequest(target, action, 20_000, 0, 0), new Cancellation(), result::complete);
    return result.join();
  }

  @Test
  void fencesOnlyHostListedByPlugin() throws IOException {
    assertEquals(FencingResult.Outcome.NO_DEVICE, fence("admin", "n3", "reboot").outcome());
    assertTrue(fence("admin", "n2", "reboot").succeeded());
    assertTrue(fence("admin", "n2", "off").succeeded());
    assertEquals(
        List.of("board2 reset", "board2 off"),
        Files.readAllLines(directory.resolve("ipmitool.log")));
  }

  @Test
  void fencingAndDeviceCheckFailIfLoginIsRejected() {
    assertEquals(FencingResult.Outcome.FAILED, fence("stranger", "n2", "off").outcome());
    DeviceCheck check =
        new DeviceCheck(agents, System::currentTimeMillis, FencingPrecondition.NONE);
    assertFalse(check.ask(board("stranger"), "n2", true, List.of()).get(0).proves());
    assertTrue(check.ask(board("admin"), "n2", true, List.of()).get(0).proves());
  }

  @Test
  void findsOnlyInstalledPlugins() {
    assertTrue(agents.metadata("external/ipmi").join().parameter("ipaddr").isPresent());
    assertFalse(agents.has("external/missing"));
    assertFalse(agents.has("external/../../../../bin/true"));
  }
}
