package io.rulemaker.fencing;

import io.rulemaker.agents.ProgramState;
import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.agents.process.ProcessSpec;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The operating system on which fence agents run: either the real one or a simulated one. */
public interface AgentHost {
  /** Returns whether a path may name an executable file. Never waits for a hung mount. */
  default boolean isProgram(Path path) {
    return ProgramState.mayBeInstalled(path);
  }

  /** Returns a future that completes after a delay, or at once on a host without real time. */
  default CompletableFuture<Void> sleep(long delayMs) {
    return CompletableFuture.completedFuture(null);
  }

  /** Runs a process, and passes its outcome to {@code whenDone} exactly once, on any thread. */
  void run(ProcessSpec spec, Consumer<ProcessOutcome> whenDone);
}
