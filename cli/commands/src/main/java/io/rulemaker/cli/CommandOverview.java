package io.rulemaker.cli;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The top-level help: all commands grouped by task, on one screen of 40 lines and 80 columns. */
final class CommandOverview {

  private static final String SECTION = "overview";

  private static final String TEXT =
      """
      Usage: rulemaker [--help] [--version] [-f FILE] COMMAND
      %s

      Monitor the cluster:
        status           Show nodes, resources and failures
        quorum           Show the connected members, the leader and quorum
        incident         Show recent failures, downtime and recovery
        record           Record events and decisions for replay
        report           Collect diagnostic data from all hosts
      Operate resources and nodes:
        resource         Start, stop, move and clean up resources
        node             List nodes, set standby or maintenance, run the service
        attribute        Show or set node attributes
        fence            Fence a node, or check fence devices and history
        ticket           Grant and revoke tickets
      Configure the cluster:
        configure        Define resources and constraints; show, edit and undo
        property         Show and set cluster properties
        policy           Check, test and load custom policies
        agent, recipe    List installed agents, or apply an application template
        integration      Exchange events with external systems
      Analyze without changing anything:
        explain          Explain a placement or an action
        survive          Predict the impact of each single failure
        explore          Search for fault sequences that violate an invariant
        verify           Validate a configuration
        simulate         Show the actions that the scheduler would take
        replay           Replay a failure scenario on a simulated cluster
        compare          Compare scheduling decisions with Pacemaker's
      Set up hosts:
        cluster          Create, join, adopt, back up and leave a cluster
        witness          Run the tie-breaker for two-node clusters
        completion       Print the completion script for bash and zsh
      %s
      %s
      """;

  private static final String FOOTER =
      "See 'rulemaker COMMAND --help'. Set RULEMAKER_DEBUG=1 to print stack traces.";

  private CommandOverview() {}

  /**
   * Replaces the generated help of the root command; the help of its subcommands is unchanged.
   *
   * @param developerCommands the names of the commands that exist only in a source checkout
   */
  static void install(CommandLine root, Collection<String> developerCommands) {
    String developers =
        developerCommands.isEmpty()
            ? ""
            : "Test and benchmark Rulemaker: " + String.join(", ", developerCommands) + "\n";
    IHelpSectionRenderer overview =
        help -> TEXT.formatted(help.description().strip(), developers, FOOTER);
    UsageMessageSpec usage = root.getCommandSpec().usageMessage();
    usage.footer(FOOTER).sectionKeys(List.of(SECTION)).sectionMap(Map.of(SECTION, overview));
  }
}
