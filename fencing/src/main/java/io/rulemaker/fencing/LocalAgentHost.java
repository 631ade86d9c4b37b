package io.rulemaker.fencing;

import io.rulemaker.agents.ProgramState;
import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.agents.process.ProcessSpec;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Runs fence agents on this machine, in real time. */
record LocalAgentHost(ProcessRunner processes) implements AgentHost {
  @Override
  public CompletableFuture<Void> sleep(long delayMs) {
    return CompletableFuture.runAsync(() -> {}, task -> processes.runLater(delayMs, task));
  }

  @Override
  public void run(ProcessSpec spec, Consumer<ProcessOutcome> whenDone) {
    Path agent = Path.of(spec.command().get(0));
    if (ProgramState.of(agent) == ProgramState.UNKNOWN) {
      // Another node can take over long before the timeout.
      whenDone.accept(
          ProcessOutcome.notStarted(
              "could not be run: reading '" + agent + "' is blocked; check for a hung mount"));
    } else {
      processes.run(spec, whenDone);
    }
  }
}
