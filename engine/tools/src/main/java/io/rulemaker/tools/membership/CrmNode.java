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

  public CrmNode() {
    commands.add("-n --name", "Print the name of this node.", none -> printName());
    commands.add("-i --cluster-id", "Print the ID of this node.", none -> printId());
    commands.add(
        "-N --name-for-id ID",
        "Print the name of the node with this ID.",
        id -> output.line(find(state(), node -> node.id().equals(id)).name()));
    commands.add(
        "-q --quorum",
        "Print 1 if this partition has quorum, and 0 otherwise.",
        none -> output.line(state().quorate() ? "1" : "0"));
    commands.add(
        "-p --partition",
        "Print the connected members.",
        none -> output.line(String.join(" ", state().members()) + " "));
    commands.add("-l --list", "Print all members and their states.", none -> printMembers());
    commands.add(
        "-R --remove NODE", "Delete a former member from the configuration.", this::delete);
  }

  @Override
  protected ExitStatus run() {
    if (!commands.run()) {
      throw ExitStatus.USAGE.exception("Specify one of -n, -i, -N, -q, -p, -l and -R");
    }
    return ExitStatus.OK;
  }

  @Override
  protected String errorText(ToolException failure) {
    return failure.getMessage();
  }

  private void printName() {
    output.line(
        call.process().variable("OCF_RESKEY_CRM_meta_on_node").orElseGet(() -> state().node()));
  }

  private void printId() {
    Reply.State state = state();
    output.line(find(state, node -> node.name().equals(state.node())).id());
  }

  private void printMembers() {
    Reply.State state = state();
    for (KnownNode node : KnownNode.members(state.cib())) {
      boolean connected = state.members().contains(node.name());
      output.line("%s %s %s", node.id(), node.name(), connected ? "member" : "lost");
    }
  }

  private void delete(String node) {
    if (!force) {
      throw ExitStatus.USAGE.exception(
          "The supplied command is considered dangerous.  To prevent accidental destruction of the"
              + " cluster, the --force flag is required in order to proceed.");
    }
    List<String> names =
        Cibs.nodes(state().cib()).stream()
            .filter(each -> node.equalsIgnoreCase(each.get("uname")) || node.equals(each.id()))
            .map(each -> each.get("uname", each.id()))
            .toList();
    if (!names.isEmpty()) {
      // A replacement with the same name needs the constraints and fencing levels.
      call.live().admin().apply(NodeChanges.delete(names, true), ChangeOptions.DEFAULT);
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
