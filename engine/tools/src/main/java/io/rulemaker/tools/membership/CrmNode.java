package io.rulemaker.tools.membership;

import io.rulemaker.admin.NodeChanges;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.membership.Reply;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.KnownNode;
import io.rulemaker.tools.common.Tool;
import io.rulemaker.tools.common.ToolException;
import java.util.List;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** {@code crm_node}: prints the names, IDs and membership of nodes. */
@CommandLine.Command(description = "Print the names, IDs and membership of nodes.")
public final class CrmNode extends Tool {
  @Option(
      names = {"-f", "--force"},
      description = "Confirm the removal of a node with --remove.")
  private boolean force;

  @Option(
      names = {"-V", "--verbose", "-Q", "--quiet"},
      description = "Accepted for compatibility; the output is the same.")
  boolean[] verbosity;

  private Runnable command;

  @Option(
      names = {"-n", "--name"},
      description = "Print the name of this node.")
  void name(boolean selected) {
    command =
        () ->
            output.line(
                call.process()
                    .variable("OCF_RESKEY_CRM_meta_on_node")
                    .orElseGet(() -> state().node()));
  }

  @Option(
      names = {"-i", "--cluster-id"},
      description = "Print the ID of this node.")
  void id(boolean selected) {
    command =
        () -> {
          Reply.State state = state();
          output.line(find(state, node -> node.name().equals(state.node())).id());
        };
  }

  @Option(
      names = {"-N", "--name-for-id"},
      paramLabel = "ID",
      description = "Print the name of the node with this ID.")
  void nameForId(String id) {
    command = () -> output.line(find(state(), node -> node.id().equals(id)).name());
  }

  @Option(
      names = {"-q", "--quorum"},
      description = "Print 1 if this partition has quorum, and 0 otherwise.")
  void quorum(boolean selected) {
    command = () -> output.line(state().quorate() ? "1" : "0");
  }

  @Option(
      names = {"-p", "--partition"},
      description = "Print the connected members.")
  void partition(boolean selected) {
    command = () -> output.line(String.join(" ", state().members()) + " ");
  }

  @Option(
      names = {"-l", "--list"},
      description = "Print all members and their states.")
  void list(boolean selected) {
    command =
        () -> {
          Reply.State state = state();
          for (KnownNode node : KnownNode.members(state.cib())) {
            boolean connected = state.members().contains(node.name());
            output.line("%s %s %s", node.id(), node.name(), connected ? "member" : "lost");
          }
        };
  }

  @Option(
      names = {"-R", "--remove"},
      paramLabel = "NODE",
      description = "Delete a former member from the configuration.")
  void remove(String node) {
    command = () -> delete(node);
  }

  @Override
  protected ExitStatus run() {
    if (command == null) {
      throw ExitStatus.USAGE.exception("Specify one of -n, -i, -N, -q, -p, -l and -R");
    }
    command.run();
    return ExitStatus.OK;
  }

  @Override
  protected String errorText(ToolException failure) {
    return failure.getMessage();
  }

  private void delete(String node) {
    if (!force) {
      throw ExitStatus.USAGE.exception(
          "The supplied command is considered dangerous.  To prevent accidental destruction of the"
              + " cluster, the --force flag is required in order to proceed.");
    }
    List<String> names =
        Cibs.nodes(state().cib()).stream()
            .filter(each -> node.equals(each.get("uname")) || node.equals(each.id()))
            .map(each -> each.get("uname", each.id()))
            .toList();
    if (!names.isEmpty()) {
      call.live().admin().apply(NodeChanges.delete(names), ChangeOptions.DEFAULT);
    }
  }

  private Reply.State state() {
    return call.live().admin().state();
  }

  private static KnownNode find(Reply.State state, Predicate<KnownNode> condition) {
    return KnownNode.members(state.cib()).stream()
        .filter(condition)
        .findFirst()
        .orElseThrow(() -> ExitStatus.NOHOST.exception("Node is not known to cluster"));
  }
}
