package io.rulemaker.cli.cluster;

import io.rulemaker.admin.MemberChanges;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.AdminException.Kind;
import io.rulemaker.admin.status.LinkStatus;
import io.rulemaker.cli.console.OptionChecks;
import io.rulemaker.cli.live.MutatingSession;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Shows the network links between the nodes, and changes the addresses of members. */
@Command(
    name = "links",
    description = {
      "Show which nodes this node can reach over each network link, or change the addresses of"
          + " members. There are multiple links if each member has multiple addresses.",
      "For a member that is not connected, show its expected address and the result of the last"
          + " connection attempt.",
      "A change requires quorum. If the old addresses no longer work, edit 'members' in node.yaml"
          + " on every node instead, and restart the services."
    })
public final class LinksCommand implements Callable<Integer> {
  @ParentCommand private ClusterCommand cluster;
  @Mixin private MutatingSession session;
  @Mixin private OptionChecks checks;

  @Parameters(
      arity = "0..*",
      paramLabel = "NODE=HOST[:PORT][,HOST[:PORT]...]",
      description =
          "New addresses of a member, one per link (default port: that of this host). They take"
              + " effect when its service restarts.")
  private Map<String, String> addresses;

  @Override
  public Integer call() throws CommandFailure {
    checks.onlyIf(addresses != null, "with new addresses", "--dry-run");
    if (addresses == null) {
      LinkStatus links = session.admin().cluster().links();
      session.output.show(
          links, () -> links.lines().forEach(session.output.console::line), links::xml);
    } else {
      change();
    }
    return ExitCodes.OK;
  }

  private void change() throws CommandFailure {
    try {
      session.apply(
          MemberChanges.setAddresses(
              AddressArgumentParser.readAll(addresses, cluster.config().port())));
    } catch (AdminException e) {
      if (!Set.of(Kind.UNREACHABLE, Kind.NO_QUORUM, Kind.TRY_AGAIN).contains(e.kind())) {
        throw e;
      }
      throw e.kind()
          .exception(
              e,
              "%s. If the old addresses no longer work, edit 'members' in '%s' on every node, and"
                  + " restart the services.",
              e.getMessage().replaceFirst("\\.$", ""),
              cluster.file());
    }
  }
}
