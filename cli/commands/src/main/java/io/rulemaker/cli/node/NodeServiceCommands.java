package io.rulemaker.cli.node;

import picocli.CommandLine.Command;

/** The {@code rulemaker node} subcommands that run the service or show its agents' output. */
@Command(
    name = "node",
    subcommands = {NodeRunCommand.class, AgentOutputCommand.class})
public final class NodeServiceCommands {}
