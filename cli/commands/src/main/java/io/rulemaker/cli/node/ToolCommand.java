package io.rulemaker.cli.node;

import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.live.LiveConnector;
import io.rulemaker.cli.live.MemberOptions;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.tools.AttributeChanges;
import io.rulemaker.node.tools.ToolCall;
import io.rulemaker.node.tools.ToolCommands;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import picocli.CommandLine.Parameters;

/** Runs the tools that agents call, such as {@code crm_attribute}, for operators and scripts. */
@picocli.CommandLine.Command(
    name = "tool",
    hidden = true,
    description = "Emulate a Pacemaker tool, as in: tool crm_attribute -N n1 -n rack -G")
public final class ToolCommand implements Callable<Integer> {
  private final Console console;
  private final LiveConnector source;

  @Parameters(arity = "1..*", paramLabel = "WORD", description = "Tool name and its arguments.")
  private List<String> words;

  /** Called by the command factory. */
  public ToolCommand(Console console, LiveConnector source) {
    this.console = console;
    this.source = source;
  }

  @Override
  public Integer call() throws CommandFailure {
    ToolCall call = new ToolCall(words.get(0), "", words.subList(1, words.size()));
    ToolCall.Result[] result = new ToolCall.Result[1];
    try (LiveConnection live = source.open(new MemberOptions())) {
      BiConsumer<Command, Consumer<Reply>> member =
          (command, done) -> done.accept(ask(live, command));
      String node = live.ask(new Command.Query()) instanceof Reply.State state ? state.node() : "";
      AttributeChanges changes =
          new AttributeChanges(member, ToolCommand::later, Runnable::run, Caller.local());
      new ToolCommands(node, changes, member, Runnable::run).perform(call, r -> result[0] = r);
    }
    if (result[0].exitCode() != ExitCodes.OK) {
      throw new CommandFailure(result[0].exitCode(), result[0].output());
    }
    if (!result[0].output().isEmpty()) {
      console.line(result[0].output().stripTrailing());
    }
    return ExitCodes.OK;
  }

  private static Reply ask(LiveConnection live, Command command) {
    try {
      return live.ask(command);
    } catch (AdminException e) {
      return new Reply.Refused(Reply.Kind.INVALID, e.getMessage());
    }
  }

  /** Implements a timer by sleeping on the calling thread, since this process has no other work. */
  private static io.rulemaker.controller.port.TaskTimer.Timer later(long delayMs, Runnable task) {
    try {
      Thread.sleep(delayMs);
      task.run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return () -> {};
  }
}
