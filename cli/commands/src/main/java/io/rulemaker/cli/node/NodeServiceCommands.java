package io.rulemaker.cli.node;

import picocli.CommandLine.Command;

/** The {@code rulemaker node} subcommands that concern the node service itself. */
@Command(
    name = "node",
    subcommands = {NodeRunCommand.class, AgentOutputCommand.class, AgentActionCommand.class})
public final class NodeServiceCommands {}
