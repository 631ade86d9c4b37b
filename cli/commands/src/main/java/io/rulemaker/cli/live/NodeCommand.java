package io.rulemaker.cli.live;

import io.rulemaker.admin.ClusterQueries;
import io.rulemaker.admin.NodeChanges;
import io.rulemaker.admin.ValueSet;
import io.rulemaker.analysis.report.NodeListFormatter;
import io.rulemaker.analysis.report.NodeSection;
import io.rulemaker.analysis.report.View;
import io.rulemaker.cli.console.OptionChecks;
import io.rulemaker.scheduler.model.Cluster;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that show and change the state and attributes of nodes in the running cluster. */
@Command(
    name = "node",
    addMethodSubcommands = false,
    description = "Show cluster nodes and manage their state and attributes.")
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
      description =
          "Show, set or remove a node's attributes. By default, they are permanent and stored in the"
              + " configuration.")
  static void attribute(
      @Mixin ChangeSession session,
      @Mixin OptionChecks checks,
      @Option(
              names = "--transient",
              description = "Use the attributes that are cleared when the node leaves the cluster.")
          boolean isTransient,
      @Option(
              names = "--utilization",
              description = "Use the node's capacities, such as cpu or memory.")
          boolean utilization,
      @Parameters(
              index = "0",
              paramLabel = "NODE",
              description = "Node whose attributes to show or change.")
          String node,
      @Parameters(
              index = "1..*",
              paramLabel = "NAME[=VALUE]",
              description =
                  "Attributes to show (NAME), set (NAME=VALUE) or remove (NAME=). By default, all are"
                      + " shown.")
          List<String> pairs) {
    checks.exclusive("--transient", "--utilization");
    if (!isTransient) {
      ValueSet set = utilization ? ValueSet.NODE_UTILIZATION : ValueSet.NODE_ATTRIBUTES;
      Arguments.showOrSet(session, set, node, pairs);
    } else if (Arguments.assigns(pairs)) {
      session.apply(NodeChanges.setTransientAttributes(node, Arguments.parse(pairs)));
    } else {
      Arguments.show(
          session,
          pairs,
          names -> session.admin().configuration().transientAttributes(node, names));
    }
  }
}
