package io.rulemaker.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how long member n1 waits before it fences n2, which has precedence. */
class FenceRaceGuardTest {
  private static final FencingRequest REQUEST =
      new FencingRequest("n2", "reboot", 60_000, 0, 0)
          .withPrecedence(new FencingRequest.Precedence(1, 10_000, 0));

  private final FakeAgents host = new FakeAgents();
  private final List<FencingResult> results = new ArrayList<>();
  private FencingConfiguration configuration = FencingConfiguration.NONE;
  private long waitedMs;

  private final DeviceActions actions = new DeviceActions(host.agents, () -> 0);
  private final DeviceFencer fencer =
      new DeviceFencer(
          () -> configuration,
          actions,
          new DeviceTargets(actions, () -> 0),
          (delayMs, task) -> {
            waitedMs += delayMs;
            task.run();
            return () -> {};
          },
          () -> 0);

  private void fence(String devices) {
    configuration = FakeAgents.configuration("n1", devices.replace(";", "\n"));
    fencer.fence(REQUEST, new Cancellation(), results::add);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          100000 | primitive a stonith:fence_power
          0      | primitive a stonith:fence_power params off=1
          190000 | primitive a stonith:fence_power params pcmk_reboot_timeout=120s
          0      | primitive a stonith:fence_power params pcmk_delay_base=n1:5s
          100000 | primitive a stonith:fence_power params delay=5
          0      | primitive a stonith:fence_power params delay=5;primitive b stonith:fence_power
          100000 | primitive a stonith:fence_power params delay=0 pcmk_delay_max=0
          190000 | primitive a stonith:fence_power params off=1;primitive b stonith:fence_power;fencing_topology a,b
          0      | primitive a stonith:fence_power params off=1;primitive b stonith:fence_power;fencing_topology a b
          """)
  void waitsUnlessPeerIsOffOrConfiguredDelaysDiffer(long expectedMs, String devices) {
    fence(devices);

    assertEquals(expectedMs, waitedMs);
    assertTrue(results.get(0).succeeded());
  }

  @Test
  void beginsToWaitOnlyWhenDeviceAnswersAgain() {
    fence("primitive a stonith:fence_power params fail=status");
    assertEquals(FencingResult.Outcome.FAILED, results.get(0).outcome());
    assertEquals(List.of(), host.calls);

    fence("primitive a stonith:fence_power");

    assertEquals(FencingRequest.MAX_RETRY_MS + 100_000, waitedMs);
    assertTrue(results.get(1).succeeded());
  }
}
