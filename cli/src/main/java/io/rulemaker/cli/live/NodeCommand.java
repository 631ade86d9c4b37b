package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.cli.report.StatusJson;
import io.rulemaker.engine.admin.ConfigurationEdit;
import io.rulemaker.engine.admin.EditException;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.model.Cluster;
import io.rulemaker.engine.model.Node;
import io.rulemaker.engine.report.NodeListFormatter;
import io.rulemaker.engine.report.StatusXml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that show and change the state and attributes of nodes in the running cluster. */
@picocli.CommandLine.Command(
    name = "node",
    description = "Show cluster nodes and manage their state and attributes.")
final class NodeCommand extends ClusterChangeCommand {

  @picocli.CommandLine.Command(name = "list", description = "List all nodes with their state.")
  static void list(
      @Mixin LiveSession session,
      @Mixin Output output,
      @Option(names = "--by-state", description = "Group the nodes by state, as pcs does.")
          boolean byState,
      @Option(names = "--names", description = "Show only the node names.") boolean names)
      throws CommandFailure {
    Cluster cluster = LiveSession.observe(session.state().cib());
    if (names) {
      cluster.nodes.forEach(node -> session.line(node.name));
      return;
    }
    if (byState) {
      printNodesByState(
          "Pacemaker Nodes", session, cluster.nodes.stream().filter(n -> !n.remote).toList());
      printNodesByState(
          "Pacemaker Remote Nodes", session, cluster.nodes.stream().filter(n -> n.remote).toList());
      return;
    }
    output.show(
        session.console(),
        () ->
            cluster.nodes.forEach(
                node -> session.line(node.name + ": " + NodeListFormatter.state(node))),
        () -> new StatusJson(Output.mapper()).of(cluster).get("nodes"),
        () -> StatusXml.nodes(cluster));
  }

  private static void printNodesByState(String heading, LiveSession session, List<Node> nodes) {
    Map<String, Predicate<Node>> states = new LinkedHashMap<>();
    states.put("Online", node -> node.online() && !node.standby() && !node.maintenance());
    states.put("Standby", node -> node.online() && node.standby() && node.active.isEmpty());
    states.put(
        "Standby with resource(s) running",
        node -> node.online() && node.standby() && !node.active.isEmpty());
    states.put("Maintenance", node -> node.online() && !node.standby() && node.maintenance());
    states.put("Offline", node -> !node.online());
    session.line(heading + ":");
    states.forEach(
        (name, state) ->
            session.line(
                (" " + name + ":")
                    + nodes.stream()
                        .filter(state)
                        .map(node -> " " + node.name)
                        .collect(Collectors.joining())));
  }

  @picocli.CommandLine.Command(
      name = "standby",
      description = "Put nodes in standby, moving all resources off them.")
  static int standby(
      @Mixin ChangeSession session,
      @Mixin NodeNames nodes,
      @Option(
              names = "--until-restart",
              description = "Keep the standby only until the node restarts.")
          boolean untilRestart)
      throws CommandFailure {
    if (untilRestart) {
      for (String node : named(session.state(), nodes)) {
        transientAttribute(session, node, "standby", "on");
      }
      return ExitCodes.OK;
    }
    return attribute(session, nodes, "standby", "on", " goes to standby");
  }

  @picocli.CommandLine.Command(
      name = "online",
      aliases = "unstandby",
      description = "Bring nodes out of standby.")
  static int online(@Mixin ChangeSession session, @Mixin NodeNames nodes) throws CommandFailure {
    Reply.State state = session.state();
    for (String node : named(state, nodes)) {
      if (TransientAttributes.of(state.cib(), node).containsKey("standby")) {
        transientAttribute(session, node, "standby", null);
      }
    }
    return attribute(session, nodes, "standby", null, " comes back into service");
  }

  @picocli.CommandLine.Command(
      name = "maintenance",
      description =
          "Put nodes in maintenance mode. Their resources are not started, stopped or"
              + " monitored.")
  static int maintenance(@Mixin ChangeSession session, @Mixin NodeNames nodes)
      throws CommandFailure {
    return attribute(session, nodes, "maintenance", "true", " is in maintenance");
  }

  @picocli.CommandLine.Command(
      name = "ready",
      aliases = "unmaintenance",
      description = "Take nodes out of maintenance mode.")
  static int ready(@Mixin ChangeSession session, @Mixin NodeNames nodes) throws CommandFailure {
    return attribute(session, nodes, "maintenance", null, " is managed again");
  }

  @picocli.CommandLine.Command(
      name = "attribute",
      description = {
        "Show or set a node's permanent attributes; NAME= removes one.",
        "For transient attributes, use 'rulemaker attribute'."
      })
  static int attribute(
      @Mixin ChangeSession session,
      @Mixin Output output,
      @Parameters(index = "0", paramLabel = "NODE") String node,
      @Parameters(index = "1..*", paramLabel = "NAME[=VALUE]") List<String> pairs)
      throws CommandFailure {
    return ConfiguredValues.NODE_ATTRIBUTES.showOrSet(session, output, node, pairs);
  }

  @picocli.CommandLine.Command(
      name = "utilization",
      description = "Show or set a node's utilization capacities; NAME= removes one.")
  static int utilization(
      @Mixin ChangeSession session,
      @Mixin Output output,
      @Parameters(index = "0", paramLabel = "NODE") String node,
      @Parameters(index = "1..*", paramLabel = "NAME[=VALUE]") List<String> pairs)
      throws CommandFailure {
    return ConfiguredValues.NODE_UTILIZATION.showOrSet(session, output, node, pairs);
  }

  @picocli.CommandLine.Command(
      name = "delete",
      description = "Delete nodes that are no longer members, with their configuration.")
  static int delete(
      @Mixin ChangeSession session,
      @Parameters(arity = "1..*", paramLabel = "NODE") List<String> nodes)
      throws CommandFailure {
    return session.change(
        (edit, state) -> {
          for (String node : nodes) {
            refuseMember(state, node);
            edit.deleteNode(node);
          }
          return "deleted " + String.join(", ", nodes);
        });
  }

  /** Rejects the deletion of a current member, which would immediately be added again. */
  static void refuseMember(Reply.State state, String node) throws CommandFailure {
    if (state.members().contains(node)) {
      throw new CommandFailure(
          ExitCodes.USAGE,
          "node ["
              + node
              + "] is a member; 'rulemaker cluster remove "
              + node
              + "' on another host ends that, and deletes it");
    }
  }

  @picocli.CommandLine.Command(
      name = "fence",
      description = "Fence a node immediately, regardless of the policies.")
  static int fence(
      @Mixin MutatingSession session,
      @Parameters(paramLabel = "NODE") String node,
      @Option(
              names = "--action",
              paramLabel = "ACTION",
              description =
                  "Fencing action: off, reboot or on (default: the fencing-action property).")
          String action)
      throws CommandFailure {
    return FenceCommand.fence(session, node, action);
  }

  private static List<String> named(Reply.State state, NodeNames nodes) throws CommandFailure {
    List<String> names = nodes.in(state);
    for (String node : names) {
      requireNode(state, node);
    }
    return names;
  }

  /** Fails if the node does not exist. */
  static void requireNode(Reply.State state, String node) throws CommandFailure {
    try {
      new ConfigurationEdit(state.cib()).tree().requireRunnableNode(node);
    } catch (EditException e) {
      throw LiveSession.impossible(e);
    }
  }

  private static void transientAttribute(
      MutatingSession session, String node, String name, String value) throws CommandFailure {
    session.carryOut(
        new Command.Happen(new Event.AttributeChanged(node, name, value)),
        node
            + (value == null ? " has no " + name + " until restart" : " has " + name + "=" + value)
            + (value == null ? "" : " until it restarts"));
  }

  private static int attribute(
      ChangeSession session, NodeNames nodes, String name, String value, String becomes)
      throws CommandFailure {
    return session.change(
        (edit, state) -> {
          List<String> names = nodes.in(state);
          for (String node : names) {
            edit.nodeAttribute(node, name, value);
          }
          return String.join(", ", names) + becomes;
        });
  }
}
