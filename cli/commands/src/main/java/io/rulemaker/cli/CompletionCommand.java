package io.rulemaker.cli;

import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints the shell completion script. */
@Command(
    name = "completion",
    description = {
      "Print the completion script for bash and zsh.",
      "To enable it in the current shell: source <(rulemaker completion)"
    })
final class CompletionCommand implements Runnable {

  @Spec private CommandSpec spec;

  @Override
  public void run() {
    CommandLine root = spec.parent().commandLine();
    root.getOut().println(AutoComplete.bash("rulemaker", root).stripTrailing());
  }
}
