package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.member.Reply;
import java.util.List;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Selects the nodes that a command applies to: the local node, the named nodes, or all nodes. */
final class NodeNames {
  @Parameters(
      arity = "0..*",
      paramLabel = "NODE",
      description = "Names of the nodes (default: the local node).")
  private List<String> names;

  @Option(names = "--all", description = "Apply to all nodes.")
  private boolean all;

  /** Returns the selected node names. Names given on the command line are not validated. */
  List<String> in(Reply.State state) throws CommandFailure {
    boolean named = names != null && !names.isEmpty();
    if (all && named) {
      throw new CommandFailure(ExitCodes.USAGE, names + " or --all, not both");
    }
    if (all) {
      return LiveSession.nodes(state.cib()).stream().map(node -> node.get("uname")).toList();
    }
    return named ? names : List.of(state.node());
  }
}
