package io.rulemaker.tools.common;

import java.util.Map;
import java.util.Stack;
import picocli.CommandLine;

/**
 * Sets an option to the empty string if it is last on the command line or followed by another
 * option.
 */
public final class OptionalValue implements CommandLine.IParameterPreprocessor {
  @Override
  @SuppressWarnings("JdkObsolete") // picocli's interface requires a Stack
  public boolean preprocess(
      Stack<String> arguments,
      CommandLine.Model.CommandSpec command,
      CommandLine.Model.ArgSpec option,
      Map<String, Object> info) {
    if (arguments.isEmpty() || arguments.peek().startsWith("-")) {
      arguments.push("");
    }
    return false;
  }
}
