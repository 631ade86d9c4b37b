package io.rulemaker.cli.live;

import io.rulemaker.admin.MemberChanges;
import io.rulemaker.admin.QuorumSettings;
import io.rulemaker.admin.change.ChangeOptions;
import java.util.List;
import java.util.Map;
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
      name = "quorum",
      description = {
        "Show or change the quorum settings of the running cluster. No service is restarted.",
        "Example: rulemaker cluster quorum auto_tie_breaker=true quorum_votes=s1:2,s2:2"
      })
  static void quorum(
      @Mixin LiveSession session,
      @Parameters(
              paramLabel = "NAME=VALUE",
              description =
                  "Option to change: two_node, wait_for_all, auto_tie_breaker, auto_tie_breaker_node,"
                      + " last_man_standing, last_man_standing_window, allow_downscale or"
                      + " quorum_votes. An empty value restores the default.")
          Map<String, String> settings) {
    session.requireRunningCluster("cluster quorum");
    if (settings != null) {
      session.apply(QuorumSettings.change(settings), ChangeOptions.DEFAULT);
      return;
    }
    session.output.rejectXml();
    Map<String, String> values = QuorumSettings.of(session.admin().state());
    session.output.show(
        values,
        values.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue()).toList());
  }

  @Command(
      name = "recover",
      description = {
        "Restore quorum after most or all members lost their data or were restored from a backup."
            + " The cluster continues from this member's configuration.",
        "Start every surviving and restored member first, then run this command on one of"
            + " them. Any change that is not stored on a connected member is lost.",
        "If a majority of the members is permanently lost, verify that those hosts are powered off,"
            + " and specify them with --lost. Never start them again with their old data."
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
          boolean force,
      @Option(
              names = "--lost",
              paramLabel = "NODE",
              split = ",",
              description = "Remove these members, which are permanently lost and powered off.")
          List<String> lost) {
    session.apply(
        MemberChanges.recover(lost == null ? List.of() : lost),
        ChangeOptions.DEFAULT.withForce(force));
  }
}
