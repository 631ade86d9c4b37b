package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.admin.WatchdogChanges;
import io.rulemaker.admin.change.Change;
import io.rulemaker.cli.live.Arguments;
import io.rulemaker.cli.live.MutatingSession;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Enables and disables watchdog fencing on all members. */
@Command(
    name = "watchdog",
    description = {
      "Enable or disable watchdog fencing for the whole cluster, without a restart. 'enable' checks"
          + " every node first, and changes nothing if one cannot comply. It then arms the watchdog"
          + " of every member, loading softdog on hosts that have none, and enables fencing.",
      "The setting also applies after a reboot, and to members that join later. It is refused"
          + " if a member is a virtual machine, because a watchdog stops while its machine is paused."
    },
    exitCodeList = {
      "0:success",
      "1:a node cannot comply; the settings are unchanged",
      "64:invalid option or argument",
      "78:the resulting configuration is invalid",
      "102:cannot connect to the node service",
      "106:the cluster has no quorum",
      "124:the setting was stored, but has not taken effect on every member"
    })
public final class WatchdogCommand implements Runnable {
  private static final String DEFAULT_TIMEOUT = "5s";

  @Mixin private MutatingSession session;

  @Parameters(index = "0", paramLabel = "ACTION", description = "Action: enable or disable.")
  private String action;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "TIMEOUT",
      description =
          "With enable, reset a host whose service stalls for this long: 2s to 10min (default: "
              + DEFAULT_TIMEOUT
              + "). Run the command again to change it.")
  private String timeout;

  @Option(
      names = {"-f", "--force"},
      description =
          "Apply the change even if validation fails or a member reports a risk, such as being a virtual machine. Every member still needs a usable device.")
  private boolean force;

  @Override
  public void run() {
    Change change;
    if (action.equals("enable")) {
      change =
          WatchdogChanges.enable(
              Arguments.durationMs("TIMEOUT", timeout == null ? DEFAULT_TIMEOUT : timeout));
    } else if (action.equals("disable") && timeout == null) {
      change = WatchdogChanges.disable();
    } else {
      throw INVALID_ARGUMENT.exception(
          "Invalid arguments '%s': expected 'enable [TIMEOUT]' or 'disable'.",
          timeout == null ? action : action + " " + timeout);
    }
    session.apply(change, session.options().withForce(force));
  }
}
