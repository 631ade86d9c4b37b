package io.rulemaker.cli.node;

import picocli.CommandLine.Command;

/** The {@code rulemaker node} subcommands that run the service or act on this host's agents. */
@Command(
    name = "node",
    subcommands = {NodeRunCommand.class, AgentOutputCommand.class, AgentActionCommand.class})
public final class NodeServiceCommands {}
