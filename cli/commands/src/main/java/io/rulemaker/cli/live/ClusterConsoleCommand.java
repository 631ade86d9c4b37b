package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.admin.ConsoleChanges;
import io.rulemaker.cli.console.OptionChecks;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Enables and disables the HTTPS server of all members. */
@Command(
    name = "console",
    description = {
      "Enable or disable the web console, the HTTPS API and the metrics on all members. No"
          + " restart is needed.",
      "A member without a certificate creates a self-signed one. To log in, add a user with"
          + " 'rulemaker cluster user add'. Disabling the console keeps the users."
    })
public final class ClusterConsoleCommand extends ClusterChangeCommand implements Runnable {
  @Mixin private MutatingSession session;
  @Mixin private OptionChecks checks;

  @Parameters(paramLabel = "ACTION", description = "Action: enable or disable.")
  private String action;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      defaultValue = "7801",
      description = "Port to listen on, unless node.yaml sets http.listen (default: 7801).")
  private int port;

  @Override
  public void run() {
    boolean enable = action.equals("enable");
    if (!enable && !action.equals("disable")) {
      throw INVALID_ARGUMENT.exception("Invalid action '%s': expected enable or disable.", action);
    }
    checks.onlyIf(enable, "with enable", "--port");
    session.apply(enable ? ConsoleChanges.enable(port) : ConsoleChanges.disable());
  }
}
