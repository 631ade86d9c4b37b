package io.rulemaker.cli.live;

import io.rulemaker.admin.ClusterQueries;
import io.rulemaker.admin.NodeChanges;
import io.rulemaker.admin.ValueSet;
import io.rulemaker.analysis.report.NodeListFormatter;
import io.rulemaker.analysis.report.NodeSection;
import io.rulemaker.analysis.report.View;
import io.rulemaker.scheduler.model.Cluster;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that show and change the state and attributes of nodes in the running cluster. */
@Command(name = "node", description = "Show cluster nodes and manage their state and attributes.")
public final class NodeCommand extends ClusterChangeCommand {

  @Command(name = "list", description = "List all nodes with their state.")
  static void list(
      @Mixin LiveSession session,
      @Option(names = "--names", description = "Show only the node names.") boolean names) {
    ClusterQueries.NodeList all = session.admin().cluster().nodes();
    Cluster cluster = all.cluster();
    if (names) {
      session.output.list(cluster.nodes.stream().map(node -> node.name).toList());
      return;
    }
    session.output.show(
        all,
        () ->
            cluster.nodes.forEach(
                node -> session.line(node.name + ": " + NodeListFormatter.state(node))),
        () -> NodeSection.xml(View.ofNative(cluster)).toElement());
  }

  @Command(name = "standby", description = "Put nodes in standby, moving all resources off them.")
  static void standby(
      @Mixin ChangeSession session,
      @Mixin NodeNames nodes,
      @Option(
              names = "--until-restart",
              description = "Keep the nodes in standby only until their next restart.")
          boolean untilRestart) {
    session.apply(NodeChanges.standby(nodes.resolve(session), untilRestart));
  }

  @Command(name = "online", aliases = "unstandby", description = "Bring nodes out of standby.")
  static void online(@Mixin ChangeSession session, @Mixin NodeNames nodes) {
    session.apply(NodeChanges.online(nodes.resolve(session)));
  }

  @Command(
      name = "maintenance",
      description =
          "Put nodes in maintenance mode. Their resources are not started, stopped or monitored.")
  static void maintenance(@Mixin ChangeSession session, @Mixin NodeNames nodes) {
    session.apply(NodeChanges.maintenance(nodes.resolve(session)));
  }

  @Command(
      name = "ready",
      aliases = "unmaintenance",
      description = "Take nodes out of maintenance mode.")
  static void ready(@Mixin ChangeSession session, @Mixin NodeNames nodes) {
    session.apply(NodeChanges.ready(nodes.resolve(session)));
  }

  @Command(
      name = "attribute",
      description = {
        "Show, set or remove a node's permanent attributes.",
        "For transient attributes, use 'rulemaker attribute'."
      })
  static void attribute(@Mixin ChangeSession session, @Mixin Values values) {
    Arguments.showOrSet(session, ValueSet.NODE_ATTRIBUTES, values.node, values.pairs);
  }

  @Command(
      name = "utilization",
      description = "Show, set or remove a node's capacities, such as cpu or memory.")
  static void utilization(@Mixin ChangeSession session, @Mixin Values values) {
    Arguments.showOrSet(session, ValueSet.NODE_UTILIZATION, values.node, values.pairs);
  }

  @Command(
      name = "delete",
      description =
          "Delete nodes from the configuration. For a member, use 'cluster remove' instead.")
  static void delete(
      @Mixin ChangeSession session,
      @Parameters(arity = "1..*", paramLabel = "NODE", description = "Nodes to delete.")
          List<String> nodes) {
    session.apply(NodeChanges.delete(nodes));
  }

  @Command(
      name = "fence",
      description = "Fence a node immediately, even if it is healthy. Same as 'fence node'.")
  static void fence(@Mixin MutatingSession session, @Mixin FenceCommand.Target target) {
    FenceCommand.node(session, target);
  }

  static final class Values {
    @Parameters(
        index = "0",
        paramLabel = "NODE",
        description = "Node whose attributes to show or change.")
    private String node;

    @Parameters(
        index = "1..*",
        paramLabel = "NAME[=VALUE]",
        description = "Attributes to show (NAME), set (NAME=VALUE) or remove (NAME=).")
    private List<String> pairs;
  }
}
