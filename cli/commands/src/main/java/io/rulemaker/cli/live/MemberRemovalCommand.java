package io.rulemaker.cli.live;

import io.rulemaker.admin.MemberChanges;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Removes a member from the running cluster. */
@Command(
    name = "remove",
    description = {
      "Remove a member from the running cluster. Its vote is removed first, then its"
          + " resources are moved away and its service exits. No other resources move, and"
          + " no other service is restarted.",
      "A failed host must be fenced or confirmed to be off: rulemaker fence confirm NODE."
    })
public final class MemberRemovalCommand extends ClusterChangeCommand implements Runnable {

  @Mixin private ChangeSession session;

  @Option(
      names = "--replace",
      description =
          "Keep the member's configuration (attributes, constraints) for a replacement"
              + " machine with the same name.")
  private boolean replace;

  @Parameters(
      paramLabel = "NODE",
      description = "Name of the member to remove; must not be the local host.")
  private String node;

  @Override
  public void run() {
    session.apply(MemberChanges.remove(node, replace));
  }
}
