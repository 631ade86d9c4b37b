package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.cib.CibVersion;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Restores quorum after most or all members have lost their data. */
@picocli.CommandLine.Command(
    name = "recover",
    exitCodeList = {
      "0:the cluster has quorum again",
      LiveExitCodes.USAGE,
      "65:the cluster already has quorum, or another member has to run the command",
      LiveExitCodes.TEMPORARY,
      LiveExitCodes.DENIED,
      LiveExitCodes.NOT_CONNECTED,
      ExitCodes.NO_QUORUM + ":too few members are connected",
      "107:--force is missing",
      "124:there is no quorum after 60 s"
    },
    description = {
      "Continue from this member's configuration after most or all members were restored from a backup or lost their data.",
      "Start every surviving and restored member first, then run this command on one of them. Changes that none of the connected members has stored are lost."
    })
public final class RecoverCommand extends ClusterQueryCommand implements Callable<Integer> {
  private static final long QUORUM_TIMEOUT_MS = 60_000;
  private static final long POLL_MS = 250;

  @Mixin private LiveSession session;

  @Option(names = "--force", description = "Confirm that later changes may be lost.")
  private boolean force;

  @Override
  public Integer call() throws CommandFailure {
    Reply.State state = session.state();
    if (state.quorate()) {
      throw new CommandFailure(
          ExitCodes.BAD_INPUT,
          "Cannot recover: the cluster has quorum, and restored members catch up automatically.");
    }
    if (!force) {
      throw new CommandFailure(
          ExitCodes.UNSAFE,
          "This would continue from configuration version %s with the members %s, and discard all later changes. Make sure that every other member is powered off, then confirm with --force."
              .formatted(CibVersion.of(state.cib()).configuration(), state.members()));
    }
    session.line(LiveSession.expect(Reply.Done.class, session.ask(new Command.Recover())).text());
    awaitQuorum();
    session.line("The cluster has quorum.");
    return ExitCodes.OK;
  }

  private void awaitQuorum() throws CommandFailure {
    long deadline = System.nanoTime() + QUORUM_TIMEOUT_MS * 1_000_000;
    while (!session.state().quorate()) {
      if (System.nanoTime() > deadline) {
        throw new CommandFailure(
            ExitCodes.TIMEOUT,
            "The cluster has no quorum yet. Run 'rulemaker status' to see which members it waits for.");
      }
      ConvergenceWaiter.pause(POLL_MS);
    }
  }
}
