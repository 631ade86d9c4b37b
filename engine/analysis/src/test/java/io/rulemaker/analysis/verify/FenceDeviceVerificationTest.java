package io.rulemaker.analysis.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.scheduler.model.Problem;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that {@code verify} reports fence devices whose settings keep them from fencing. */
class FenceDeviceVerificationTest {
  @ParameterizedTest
  @CsvSource({
    "pcmk_reboot_action=monitor, pcmk_reboot_action=monitor",
    "pcmk_reboot_action=powercycle pcmk_off_action=monitor, pcmk_off_action=monitor",
    "pcmk_reboot_timeout=1ms, increase pcmk_reboot_timeout",
    "delay=60, increase pcmk_reboot_timeout",
    "delay=30 pcmk_reboot_timeout=20s, increase pcmk_reboot_timeout"
  })
  void reportsDeviceThatCannotFence(String parameters, String remedy) throws Exception {
    List<Problem> problems = review(parameters);
    assertTrue(problems.stream().anyMatch(p -> p.remedy().contains(remedy)), problems::toString);
  }

  @ParameterizedTest
  @ValueSource(strings = {"delay=15", "delay=90 pcmk_reboot_timeout=120", "pcmk_reboot_action=off"})
  void acceptsWorkingDevice(String parameters) throws Exception {
    assertEquals(List.of(), review(parameters));
  }

  private static List<Problem> review(String parameters) throws Exception {
    String text =
        "node 1: n1\nnode 2: n2\nnode 3: n3\nprimitive power stonith:fence_apc params "
            + parameters;
    return ConfigurationVerifier.review(
        ClusterReader.parse(text, "test", ClusterReader.Status.NONE));
  }
}
