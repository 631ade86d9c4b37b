package io.rulemaker.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.agents.process.ProcessSpec;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which devices node n1 asks whether n2 is off, and that this never delays a fencing. */
class PowerStatusTest {
  private final FakeAgents fake = new FakeAgents();
  private final List<Runnable> hanging = new ArrayList<>();
  private final List<FencingResult> results = new ArrayList<>();
  private FencingConfiguration configuration = FencingConfiguration.NONE;
  private String hangs = "none";
  private long waitedMs;

  private final AgentHost host =
      new AgentHost() {
        @Override
        public boolean isProgram(Path path) {
          return fake.isProgram(path);
        }

        @Override
        public void run(ProcessSpec spec, Consumer<ProcessOutcome> whenDone) {
          if (spec.input().endsWith("action=" + hangs + "\n")) {
            hanging.add(() -> fake.run(spec, whenDone));
          } else {
            fake.run(spec, whenDone);
          }
        }
      };
  private final DeviceActions actions =
      new DeviceActions(new FenceAgents(Path.of("/agents"), host), () -> 0);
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

  private void configure(String devices) {
    String text =
        devices
            .replaceAll("device (\\w)", "primitive $1 stonith:fence_power params")
            .replace("asked", "pcmk_off_detection=true");
    configuration = FakeAgents.configuration("n1", text.replace(";", "\n"));
  }

  private CompletableFuture<Boolean> query(String node) {
    return fencer.isOff(node, 5_000);
  }

  private void fence(String node) {
    fencer.fence(
        new FencingRequest(node, "reboot", 60_000, 0, 0), new Cancellation(), results::add);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | device a asked off=1
          false | device a off=1
          false | device a asked
          false | device a asked off=1 fail=status
          false | device a asked off=1 pcmk_host_list=n3
          false | device a asked off=1 port=7
          true  | device a asked off=1 port=7 pcmk_host_list=n2
          true  | device a asked off=1 pcmk_host_map=n2:7
          false | device a asked off=1;location l a -inf: n1
          false | device a asked off=1;device b asked;fencing_topology a,b
          false | device a asked off=1;device b off=1;fencing_topology a,b
          true  | device a asked off=1;device b asked off=1;fencing_topology a,b
          true  | device a off=1;device b asked off=1;fencing_topology a b
          """)
  void nodeIsOffIfAllPowerDevicesOfALevelReportIt(boolean expected, String devices) {
    configure(devices);

    assertEquals(expected, query("n2").getNow(null));
  }

  @Test
  void fencingDoesNotWaitForAQueryThatHangs() {
    configure("device a asked pcmk_action_limit=1");
    hangs = "status";
    CompletableFuture<Boolean> answer = query("n2");

    fence("n3");

    assertFalse(answer.isDone());
    assertTrue(results.get(0).succeeded());
  }

  @Test
  void queryWaitsForAFencingAndForAnotherQuery() {
    configure("device a asked off=1");
    hangs = "reboot";
    fence("n3");
    hangs = "status";
    CompletableFuture<Boolean> first = query("n2");
    CompletableFuture<Boolean> second = query("n3");
    assertEquals(1, hanging.size());

    hanging.get(0).run();
    assertEquals(2, hanging.size());
    hanging.get(1).run();

    assertTrue(first.getNow(false));
    assertFalse(second.isDone());
  }

  @Test
  void onlyANodeThatIsOffIsFencedWithoutTheConfiguredDelay() {
    configure("device a asked off=1 pcmk_delay_base=15s");
    assertTrue(query("n2").getNow(false));

    fence("n2");
    assertEquals(0, waitedMs);
    fence("n3");
    assertEquals(15_000, waitedMs);
  }
}
