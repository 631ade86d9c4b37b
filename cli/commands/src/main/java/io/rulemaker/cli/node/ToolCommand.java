package io.rulemaker.cli.node;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.live.LiveConnector;
import io.rulemaker.cli.live.MemberOptions;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.tools.ToolCall;
import io.rulemaker.node.tools.ToolCommands;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Parameters;

/** Runs the tools that agents call, such as {@code crm_attribute}, for operators and scripts. */
@picocli.CommandLine.Command(
    name = "tool",
    hidden = true,
    description = "Emulate a Pacemaker tool, such as crm_attribute.")
public final class ToolCommand implements Callable<Integer> {
  private final Console console;
  private final LiveConnector source;

  @Parameters(
      arity = "1..*",
      paramLabel = "WORD",
      description = "Name of the Pacemaker tool, followed by its arguments.")
  private List<String> words;

  public ToolCommand(Console console, LiveConnector source) {
    this.console = console;
    this.source = source;
  }

  @Override
  public Integer call() throws CommandFailure {
    ToolCall call = new ToolCall(words.get(0), "", words.subList(1, words.size()));
    ToolCall.Result result;
    try (LiveConnection live = source.open(new MemberOptions())) {
      String node = live.ask(new Command.Query()) instanceof Reply.State state ? state.node() : "";
      result = new ToolCommands(node, new Admin(live, Caller.local()), Runnable::run).run(call);
    }
    if (result.exitCode() != ExitCodes.OK) {
      throw new CommandFailure(result.exitCode(), result.output());
    }
    if (!result.output().isEmpty()) {
      console.line(result.output().stripTrailing());
    }
    return ExitCodes.OK;
  }
}
