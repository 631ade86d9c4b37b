package io.rulemaker.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.agents.process.ProcessRunner;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a responsive device passes verification only if it would fence the right machine. */
class DeviceCheckTest {
  private static final String POWER = "primitive power stonith:fence_power params label=power ";

  private static boolean verifies(FenceAgents agents, String configuration, boolean online) {
    FencingConfiguration devices = FakeAgents.configuration("n1", configuration);
    DeviceCheck check =
        new DeviceCheck(agents, System::currentTimeMillis, FencingPrecondition.NONE);
    return DeviceCheck.proves(
        devices, "n2", check.ask(devices, "n2", online, List.of("n1", "n2", "n3")));
  }

  private static boolean verifies(String configuration) {
    return verifies(new FakeAgents().agents, configuration, true);
  }

  @Test
  void rejectsDeviceThatReportsRunningNodeAsOff() {
    assertFalse(verifies(POWER + "off=1"));
    assertTrue(verifies(new FakeAgents().agents, POWER + "off=1", false));
  }

  @Test
  void rejectsDeviceThatMapsSeveralNodesToSamePlug() {
    assertTrue(verifies(POWER + "plug=vm-2 pcmk_host_list=n2"));
    assertFalse(verifies(POWER + "plug=vm-2"));
    assertTrue(verifies(POWER + "pcmk_host_map=n2:4;n3:5"));
    assertFalse(verifies(POWER + "pcmk_host_map=n2:4;n3:4"));
  }

  @Test
  void passesOnlyIfAllDevicesOfSomeFencingLevelRespond() {
    String devices = POWER + "\nprimitive dead stonith:fence_power params fail=status\n";
    assertTrue(verifies(devices));
    assertTrue(verifies(devices + "fencing_topology n2: dead power"));
    assertFalse(verifies(devices + "fencing_topology n2: dead,power"));
    assertFalse(verifies(devices + "fencing_topology n2: dead"));
  }

  @Test
  void rejectsDeviceWhoseStatusActionIsOverridden() {
    assertFalse(verifies(POWER + "pcmk_status_action=metadata"));
  }

  @Test
  @Tag("system")
  void identifiesManagementControllerByAddressInsteadOfPlug() {
    try (ProcessRunner processes = new ProcessRunner(200, 1)) {
      FenceAgents agents = new FenceAgents(Path.of("/usr/sbin"), processes);
      assumeTrue(agents.has("fence_ipmilan"), "the package fence-agents is not installed");
      DeviceActions actions = new DeviceActions(agents, System::currentTimeMillis);
      FenceDevice board =
          FakeAgents.configuration("n1", "primitive b stonith:fence_ipmilan params ip=127.0.0.1")
              .devices()
              .get(0);
      assertEquals("127.0.0.1", actions.address(board, "n2").join());
    }
  }
}
