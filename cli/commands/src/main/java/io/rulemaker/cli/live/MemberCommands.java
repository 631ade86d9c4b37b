package io.rulemaker.cli.live;

import io.rulemaker.admin.MemberChanges;
import io.rulemaker.admin.change.ChangeOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code cluster} subcommands that act on the members of a running cluster. */
@Command(name = "cluster")
public final class MemberCommands extends ClusterChangeCommand {

  @Command(
      name = "remove",
      description = {
        "Remove a member from the running cluster. Its vote is removed first, then its resources"
            + " are moved away and its service exits. No other resources move, and no other service"
            + " is restarted.",
        "A failed member must first be fenced, or confirmed as down with 'rulemaker fence confirm"
            + " NODE --force'."
      })
  static void remove(
      @Mixin ChangeSession session,
      @Option(
              names = "--replace",
              description =
                  "Keep the member's attributes and constraints for a replacement host with the"
                      + " same name.")
          boolean replace,
      @Parameters(
              paramLabel = "NODE",
              description = "Member to remove. Run the command on a different member.")
          String node) {
    session.apply(MemberChanges.remove(node, replace));
  }

  @Command(
      name = "recover",
      description = {
        "Restore quorum after most or all members lost their data or were restored from a backup."
            + " The cluster continues from this member's configuration.",
        "Start every surviving and restored member first, then run this command on one of"
            + " them. Any change that is not stored on a connected member is lost."
      },
      exitCodeList = {
        "0:the cluster has quorum again",
        LiveExitCodes.USAGE,
        "65:the cluster already has quorum, or the command must be run on another member",
        LiveExitCodes.TEMPORARY,
        LiveExitCodes.DENIED,
        LiveExitCodes.NOT_CONNECTED,
        "106:too few members are connected",
        "107:--force is missing",
        "124:there is no quorum after 60 s"
      })
  static void recover(
      @Mixin LiveSession session,
      @Option(
              names = "--force",
              description =
                  "Confirm the recovery, and accept that recent configuration changes may be lost.")
          boolean force) {
    session.apply(MemberChanges.recover(), ChangeOptions.DEFAULT.withForce(force));
  }
}
