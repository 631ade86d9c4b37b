package io.rulemaker.agents.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.fixtures.ChildJvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that a pause of the service and its agents does not count against their timeouts. */
@Tag("system")
class PausedHostTest {
  /** Pauses itself and the service for 6 s, and then needs a little more time. */
  private static final String AGENT =
      "(sleep 6; kill -CONT $PPID $$) & sleep 0.2; kill -STOP $PPID $$; sleep 0.2";

  /** Runs the agent with a timeout of 5 s, and prints how it ended. */
  public static final class Service {
    public static void main(String[] arguments) {
      CompletableFuture<ProcessOutcome> outcome = new CompletableFuture<>();
      ProcessSpec spec = new ProcessSpec(List.of("sh", "-c", AGENT), System.getenv(), "", 5_000);
      new ProcessRunner(1_000, 1).run(spec, outcome::complete);
      System.out.print(outcome.join().ending());
    }
  }

  @Test
  @Timeout(60)
  void agentOutlastsPauseThatExceedsItsTimeout() throws IOException {
    List<String> command =
        ChildJvm.command("-cp", ChildJvm.testClassPath(), Service.class.getName());
    Process service = new ProcessBuilder(command).start();

    assertEquals(
        "EXITED", new String(service.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
  }
}
