package io.rulemaker.node.tools;

import io.rulemaker.common.command.ExitCodes;
import java.util.List;

/**
 * An agent's invocation of a tool.
 *
 * @param tool the tool name, such as {@code crm_attribute}
 * @param resource the resource instance of the calling agent; empty if unknown
 * @param arguments the command-line arguments
 */
public record ToolCall(String tool, String resource, List<String> arguments) {

  /**
   * The result of a tool.
   *
   * @param output the text for standard output, or for standard error if the tool failed
   */
  public record Result(int exitCode, String output) {
    public static final Result OK = new Result(0, "");

    static Result of(String output) {
      return new Result(ExitCodes.OK, output);
    }

    static Result notFound(String message) {
      return new Result(ExitCodes.NO_SUCH_THING, message);
    }
  }
}
