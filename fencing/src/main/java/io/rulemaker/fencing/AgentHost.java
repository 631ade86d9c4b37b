package io.rulemaker.fencing;

import io.rulemaker.agents.AgentSettings;
import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.agents.process.ProcessSpec;
import java.nio.file.Path;
import java.util.function.Consumer;

/** The operating system on which fence agents run: either the real one or a simulated one. */
public interface AgentHost {
  /** Returns whether a path names an executable file. */
  default boolean isProgram(Path path) {
    return AgentSettings.isProgram(path);
  }

  /** Runs a process, and passes its outcome to {@code whenDone} exactly once, on any thread. */
  void run(ProcessSpec spec, Consumer<ProcessOutcome> whenDone);
}
