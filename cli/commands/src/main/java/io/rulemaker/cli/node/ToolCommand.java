package io.rulemaker.cli.node;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cli.live.MemberOptions;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.tools.Tools;
import io.rulemaker.tools.common.CallingProcess;
import io.rulemaker.tools.common.Invocation;
import io.rulemaker.tools.common.LiveCluster;
import java.util.List;

/**
 * Implements {@code rulemaker tool NAME ARGUMENT...}, which runs a low-level tool such as {@code
 * cibadmin} in this process. It bypasses the command parser, because each tool has its own.
 */
public final class ToolCommand {
  /** The first word of the command line. */
  public static final String NAME = "tool";

  private ToolCommand() {}

  /** Runs the tool that the first word names, and returns its exit code. */
  public static int run(List<String> words, CallingProcess process) {
    if (words.isEmpty() || !Tools.names().contains(words.get(0))) {
      process.printError(
          "rulemaker: Expected the name of a tool: %s.\n"
              .formatted(String.join(", ", Tools.names())));
      return ExitCodes.USAGE;
    }
    try (LazyCluster cluster = new LazyCluster(Caller.local().orAgent(process::variable))) {
      return Tools.run(
          new Invocation(words.get(0), words.subList(1, words.size()), process, cluster));
    }
  }

  /** Connects on first use, because many calls do not need a running cluster. */
  private static final class LazyCluster implements LiveCluster, AutoCloseable {
    private final Caller caller;
    private LiveConnection connection;

    LazyCluster(Caller caller) {
      this.caller = caller;
    }

    @Override
    public Admin admin() {
      return new Admin(connection(), caller);
    }

    @Override
    public String localNode() {
      return connection().ask(new Command.Query(), Reply.State.class).node();
    }

    private LiveConnection connection() {
      if (connection == null) {
        connection = new MemberOptions().connectToMember();
      }
      return connection;
    }

    @Override
    public void close() {
      if (connection != null) {
        connection.close();
      }
    }
  }
}
