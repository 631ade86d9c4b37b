package io.rulemaker.cli;

import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.ExitCodes;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints the shell completion script. */
@Command(
    name = "completion",
    mixinStandardHelpOptions = true,
    description = {
      "Print the completion script for bash and zsh.",
      "To enable it in the current shell: source <(rulemaker completion)"
    })
final class CompletionCommand implements Callable<Integer> {
  private final Console console;

  @Spec private CommandSpec spec;

  CompletionCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    console.line(AutoComplete.bash("rulemaker", spec.parent().commandLine()).stripTrailing());
    return ExitCodes.OK;
  }
}
