package io.rulemaker.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.agents.SecretStore;
import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.agents.process.ProcessSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests secret references in the parameters of a fence device whose agent echoes its input. */
class FenceSecretsTest implements AgentHost {
  private final List<String> inputs = new ArrayList<>();

  @Override
  public boolean isProgram(Path path) {
    return true;
  }

  @Override
  public void run(ProcessSpec spec, Consumer<ProcessOutcome> whenDone) {
    inputs.add(spec.input());
    String errors = spec.input().replace('\n', ' ');
    whenDone.accept(new ProcessOutcome(ProcessOutcome.Ending.EXITED, 1, "", errors, 0));
  }

  private DeviceActions.Result monitor(SecretStore store) {
    FenceDevice device =
        new FenceDevice("bmc", "fence_echo", Map.of("login", "{secret:bmc}", "passwd", "sesame"));
    return new DeviceActions(new FenceAgents(Path.of("/agents"), this, store, Map.of()), () -> 0)
        .perform(device, "monitor", null, 1_000)
        .join();
  }

  @Test
  void passesSecretToAgentButNotToResult() {
    String reason = monitor(name -> "hunter2").reason();
    assertEquals("login=hunter2\npasswd=sesame\naction=monitor\n", inputs.get(0));
    assertTrue(reason.endsWith("login=****** passwd=****** action=monitor"), reason);
  }

  @Test
  void missingSecretFailsTheAction() {
    DeviceActions.Result result = monitor(SecretStore.in(List.of()));
    assertFalse(result.succeeded());
    assertTrue(result.reason().contains("cannot read the secret 'bmc'"), result.reason());
    assertEquals(List.of(), inputs);
  }
}
