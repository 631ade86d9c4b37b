package io.rulemaker.cli.node;

import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.config.NodeConfigReader;
import java.nio.file.Path;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The option that locates {@code node.yaml}. Subcommands inherit it. */
public final class NodeConfigOption {
  @Option(
      names = "--config",
      paramLabel = "FILE",
      scope = ScopeType.INHERIT,
      description = "Configuration file of this node (default: ${DEFAULT-VALUE}).")
  public Path file = NodeConfig.FILE;

  public NodeConfig read() throws CommandFailure {
    return NodeConfigReader.read(file);
  }
}
