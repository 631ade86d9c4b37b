package io.rulemaker.agents;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** Whether an agent's file is installed, determined without waiting for a hung mount. */
public enum ProgramState {
  INSTALLED,
  MISSING,
  /** The file system does not answer. */
  UNKNOWN;

  private static final TimeLimitedLookup<Path, Boolean> FILES =
      new TimeLimitedLookup<>(Duration.ofSeconds(3), AgentSettings::isProgram);

  public static ProgramState of(Path file) {
    try {
      return FILES.find(file) ? INSTALLED : MISSING;
    } catch (IOException e) {
      return UNKNOWN;
    }
  }

  /** Returns false only if the file is known not to be a program. */
  public static boolean mayBeInstalled(Path file) {
    return of(file) != MISSING;
  }
}
