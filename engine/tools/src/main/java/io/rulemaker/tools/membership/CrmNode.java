package io.rulemaker.tools.membership;

import io.rulemaker.admin.NodeChanges;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.membership.Reply;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.KnownNode;
import io.rulemaker.tools.common.NumericIds;
import io.rulemaker.tools.common.OutputOptions;
import io.rulemaker.tools.common.Tool;
import io.rulemaker.tools.common.ToolException;
import java.util.List;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code crm_node}: prints the names, IDs and membership of nodes. */
@CommandLine.Command(description = "Print the names, IDs and membership of nodes.")
public final class CrmNode extends Tool {
  @Mixin final OutputOptions outputOptions = new OutputOptions();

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
        id -> printName(find(state(), node -> node.id().equals(id)).name()));
    commands.add(
        "-q --quorum",
        "Print 1 if this partition has quorum, and 0 otherwise.",
        none -> printQuorum());
    commands.add("-p --partition", "Print the connected members.", none -> printPartition());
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
    printName(
        call.process().variable("OCF_RESKEY_CRM_meta_on_node").orElseGet(() -> state().node()));
  }

  /** As in Pacemaker, the XML has no meaningful ID. */
  private void printName(String name) {
    output.line(name);
    output.xml().add("node-info").set("nodeid", 0).set("uname", name);
  }

  private void printQuorum() {
    boolean quorate = state().quorate();
    output.line(quorate ? "1" : "0");
    output.xml().add("cluster-info").set("quorum", quorate);
  }

  private void printPartition() {
    Reply.State state = state();
    output.line(String.join(" ", state.members()) + " ");
    XmlNode nodes = output.xml().add("nodes");
    KnownNode.members(state.cib()).stream()
        .filter(node -> state.members().contains(node.name()))
        .forEach(node -> addNode(nodes, node, "member"));
  }

  private static void addNode(XmlNode nodes, KnownNode node, String membership) {
    nodes.add("node").set("id", node.id()).set("name", node.name()).set("state", membership);
  }

  private void printId() {
    Reply.State state = state();
    String id = find(state, node -> node.name().equals(state.node())).id();
    output.line(id);
    output.xml().add("node-info").set("nodeid", id);
  }

  private void printMembers() {
    Reply.State state = state();
    XmlNode nodes = output.xml().add("nodes");
    for (KnownNode node : KnownNode.members(state.cib())) {
      String membership = state.members().contains(node.name()) ? "member" : "lost";
      output.line("%s %s %s", node.id(), node.name(), membership);
      addNode(nodes, node, membership);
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
    Reply.State state = call.live().admin().state();
    return state.with(new NumericIds(state.cib()).presented(state.cib()), state.notes());
  }

  private static KnownNode find(Reply.State state, Predicate<KnownNode> condition) {
    return KnownNode.members(state.cib()).stream()
        .filter(condition)
        .findFirst()
        .orElseThrow(() -> ExitStatus.NOHOST.exception("Node is not known to cluster"));
  }
}
