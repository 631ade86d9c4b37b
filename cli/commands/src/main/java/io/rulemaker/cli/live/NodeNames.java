package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.membership.Reply;
import java.util.List;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Selects the nodes that a command applies to: the local node, the named nodes, or all nodes. */
final class NodeNames {
  @Parameters(
      arity = "0..*",
      paramLabel = "NODE",
      description = "Nodes to change (default: the local node).")
  private List<String> names = List.of();

  @Option(names = "--all", description = "Apply the change to all nodes.")
  private boolean all;

  List<String> resolve(LiveSession session) {
    if (names.isEmpty()) {
      Reply.State state = session.admin().state();
      return all ? Cibs.nodeNames(state.cib()) : List.of(state.node());
    }
    if (all) {
      throw INVALID_ARGUMENT.exception("Specify either node names or --all, not both.");
    }
    return names;
  }
}
