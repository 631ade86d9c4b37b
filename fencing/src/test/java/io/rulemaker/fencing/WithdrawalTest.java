package io.rulemaker.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.FencingResult.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which devices a fencing calls if it is withdrawn during its first wait. */
class WithdrawalTest {
  private final FakeAgents host = new FakeAgents();
  private final List<Runnable> timers = new ArrayList<>();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pcmk_delay_base=9 |                   | a b | 0     | CANCELED | []
          pcmk_delay_base=9 |                   | a b | 30000 | CANCELED | []
          pcmk_delay_base=9 |                   | a,b | 0     | CANCELED | []
                            | pcmk_delay_base=9 | a,b | 0     | DONE     | [a off n2, b off n2]
          fail=off          | pcmk_delay_base=9 | a b | 0     | CANCELED | [a off n2, a off n2]
          fail=off          | fail=off          | a   | 30000 | DONE_BY_FALLBACK | [a off n2, a off n2]
          """)
  void beginsNoFurtherLevel(
      String first, String second, String levels, long watchdogMs, Outcome outcome, String calls) {
    FencingConfiguration configuration =
        FakeAgents.configuration(
            "n1", device("a", first) + device("b", second) + "fencing_topology " + levels);
    DeviceActions actions = new DeviceActions(host.agents, () -> 0);
    DeviceFencer fencer =
        new DeviceFencer(
            () -> configuration,
            actions,
            new DeviceTargets(actions, () -> 0),
            (delayMs, task) -> {
              timers.add(task);
              return () -> {};
            },
            () -> 0);
    Cancellation cancellation = new Cancellation();
    List<FencingResult> results = new ArrayList<>();
    fencer.fence(
        new FencingRequest("n2", "off", 60_000, 0, 0).withWatchdogWait(watchdogMs),
        cancellation,
        results::add);

    cancellation.withdraw();
    List.copyOf(timers).forEach(Runnable::run);

    assertEquals(List.of(outcome), results.stream().map(FencingResult::outcome).toList());
    assertEquals(calls, host.calls.toString());
  }

  private static String device(String id, String parameters) {
    return "primitive %s stonith:fence_power params label=%s %s\n"
        .formatted(id, id, parameters == null ? "" : parameters);
  }
}
