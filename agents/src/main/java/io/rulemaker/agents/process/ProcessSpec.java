package io.rulemaker.agents.process;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The specification of a child process to run.
 *
 * @param command the program and its arguments
 * @param environment the complete environment; nothing is inherited
 * @param input the standard input; may be empty
 * @param timeoutMs the timeout in milliseconds, after which the process group is killed
 * @param resource the resource whose agent this is; null for other programs
 */
public record ProcessSpec(
    List<String> command,
    Map<String, String> environment,
    String input,
    long timeoutMs,
    String resource) {

  public ProcessSpec {
    command = List.copyOf(command);
    environment = Map.copyOf(environment);
  }

  public ProcessSpec(
      List<String> command, Map<String, String> environment, String input, long timeoutMs) {
    this(command, environment, input, timeoutMs, null);
  }

  /** Returns whether this is an operation that may change the state of a resource. */
  boolean changesResource() {
    return resource != null && !command.get(command.size() - 1).matches("monitor|status|meta-data");
  }

  /** Returns whether another process makes the same call. */
  boolean repeats(ProcessSpec other) {
    return command.equals(other.command)
        && input.equals(other.input)
        && Objects.equals(resource, other.resource);
  }
}
