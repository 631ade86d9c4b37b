package io.rulemaker.cli;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The top-level help: all commands grouped by task, on one screen of 30 lines and 80 columns. */
final class CommandOverview {

  private static final String SECTION = "overview";

  private static final String TEXT =
      """
      Usage: rulemaker [--help] [--version] [-f FILE] COMMAND
      %s

      Monitor the cluster:
        status, quorum       Show nodes, resources and failures; the leader and votes
        incident             Show recent failures, downtime and recovery
        report, record       Collect diagnostic data; record events for replay
      Operate resources and nodes:
        resource             Start, stop, move and clean up resources
        node                 Set standby or maintenance; show or set node attributes
        fence, ticket        Fence a node or check devices; grant and revoke tickets
      Configure the cluster:
        configure, property  Edit resources and constraints; set cluster properties
        policy               Check, test and load custom policies
        agent, recipe        List installed agents; apply an application template
        integration          Exchange events with external systems
      Analyze without changing anything:
        verify               Validate a configuration
        explain              Explain a placement or an action
        survive              Predict the impact of each single failure
        simulate, compare    Show the scheduler's actions; compare with Pacemaker's
        replay, explore      Replay a failure scenario; search for harmful faults
      Set up hosts:
        demo                 Run a disposable three-node cluster on this machine
        cluster, witness     Create, join or back up a cluster; run a tie-breaker
        completion           Print the completion script for bash and zsh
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
