package io.rulemaker.fencing;

import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.agents.process.ProcessSpec;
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
    processes.run(spec, whenDone);
  }
}
