package io.rulemaker.cli.live;

import io.rulemaker.admin.ConsoleChanges;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Enables and disables the HTTPS server of all members. */
@Command(
    name = "console",
    description =
        "Enable or disable the web console, the HTTPS API and the metrics on all members. No"
            + " restart is needed.")
public final class ClusterConsoleCommand extends ClusterChangeCommand {
  private ClusterConsoleCommand() {}

  @Command(
      name = "enable",
      description =
          "Start the HTTPS server on all members. A member without a certificate creates a"
              + " self-signed one. To log in, add a user with 'rulemaker cluster user add'.")
  static void enable(
      @Mixin MutatingSession session,
      @Option(
              names = "--port",
              paramLabel = "PORT",
              defaultValue = "7801",
              description = "Port to listen on, unless node.yaml sets http.listen (default: 7801).")
          int port) {
    session.apply(ConsoleChanges.enable(port));
  }

  @Command(name = "disable", description = "Stop the HTTPS server on all members. Users are kept.")
  static void disable(@Mixin MutatingSession session) {
    session.apply(ConsoleChanges.disable());
  }
}
