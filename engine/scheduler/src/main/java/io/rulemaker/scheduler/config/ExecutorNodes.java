package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.scheduler.model.AgentName;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Recognizes executors, which are configured like remote nodes but scheduled like members. An
 * executor needs no {@code ocf:pacemaker:remote} resource. If it has one, that resource is
 * translated into settings of the node, and has no actions of its own.
 */
public final class ExecutorNodes {

  /**
   * The {@code node_state} attribute that marks an executor. Only Rulemaker writes it, so the
   * remote nodes of a recorded Pacemaker cluster keep their semantics.
   */
  public static final String MARK = "executor";

  private ExecutorNodes() {}

  /** Returns whether a {@code node_state} element belongs to an executor. */
  public static boolean isExecutor(Element nodeState) {
    return Booleans.isTrue(nodeState.get(MARK));
  }

  /** Marks a {@code node_state} element as that of an executor or of a member. */
  public static Element mark(Element nodeState, boolean executor) {
    String value = executor ? "true" : null;
    return nodeState.set("remote_node", value).set(MARK, value);
  }

  /** Returns whether an element defines an {@code ocf:pacemaker:remote} resource. */
  public static boolean isConnection(Element definition) {
    return definition.is("primitive") && AgentName.of(definition).isRemoteConnection();
  }

  /**
   * Marks the executors among the remote nodes, and translates their connections.
   *
   * @param guests the implicit connections to guest nodes
   * @return the definitions that remain to be read as resources
   */
  static List<Element> read(Cluster cluster, List<Element> definitions, List<Element> guests) {
    Set<String> guestNames = guests.stream().map(Element::id).collect(Collectors.toSet());
    for (Element state : cluster.nodeStates()) {
      Node node = isExecutor(state) ? cluster.nodes.named(state.get("uname")) : null;
      if (node != null && node.remote && !guestNames.contains(node.name)) {
        node.markExecutor();
        NodeReader.addBuiltIns(cluster, node);
        NodeReader.addSiteName(cluster, node);
      }
    }
    List<Element> remaining = new ArrayList<>();
    for (Element definition : definitions) {
      Node node = isConnection(definition) ? cluster.nodes.named(definition.id()) : null;
      if (node != null && node.isExecutor()) {
        translate(cluster, definition, node);
      } else {
        remaining.add(definition);
      }
    }
    remaining.addAll(guests);
    return remaining;
  }

  private static void translate(Cluster cluster, Element definition, Node node) {
    if (ResourceReader.read(cluster, definition, null, "") instanceof Primitive connection) {
      ResourceReader.forget(cluster, connection);
      cluster.executorConnections.put(connection.id, connection);
      if (connection.config.requestedRole() == Role.STOPPED) {
        node.standBy(false);
      }
      if (!connection.isManaged()) {
        node.enterMaintenance();
      }
    }
  }

  /**
   * Adds the configured connections to the resources of an observed cluster, for tools that expect
   * them. A connection appears to run on the leader while its executor is online and it is enabled.
   */
  public static Cluster showConnections(Cluster cluster) {
    for (Primitive connection : cluster.executorConnections.values()) {
      cluster.resources.add(connection);
      cluster.resourcesById.put(connection.id, connection);
      if (cluster.dc() != null
          && cluster.nodes.named(connection.id).online()
          && connection.config.requestedRole() != Role.STOPPED) {
        connection.seen.setRole(Role.STARTED);
        connection.seen.addActive(cluster.dc());
      }
    }
    return cluster;
  }

  /** Reverts {@link #showConnections}, so that the connections are not scheduled. */
  public static void hideConnections(Cluster cluster) {
    if (!cluster.executorConnections.isEmpty()) {
      cluster.resources.removeIf(each -> cluster.executorConnections.get(each.id) == each);
      cluster.executorConnections.forEach(cluster.resourcesById::remove);
    }
  }
}
