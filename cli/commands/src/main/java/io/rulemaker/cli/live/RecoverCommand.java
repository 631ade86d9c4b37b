package io.rulemaker.cli.live;

import io.rulemaker.admin.MemberChanges;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.common.command.ExitCodes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Restores quorum after most or all members have lost their data. */
@Command(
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
public final class RecoverCommand extends ClusterQueryCommand implements Runnable {

  @Mixin private LiveSession session;

  @Option(
      names = "--force",
      description = "Accept the loss of changes newer than this member's configuration.")
  private boolean force;

  @Override
  public void run() {
    session.apply(MemberChanges.recover(), ChangeOptions.DEFAULT.withForce(force));
  }
}
