package io.rulemaker.agents.process;

import java.util.List;
import java.util.Map;

/**
 * The specification of a child process to run.
 *
 * @param command the program and its arguments
 * @param environment the complete environment; nothing is inherited
 * @param input the standard input; may be empty
 * @param timeoutMs the timeout in milliseconds, after which the process group is killed
 */
public record ProcessSpec(
    List<String> command, Map<String, String> environment, String input, long timeoutMs) {

  public ProcessSpec {
    command = List.copyOf(command);
    environment = Map.copyOf(environment);
  }
}
