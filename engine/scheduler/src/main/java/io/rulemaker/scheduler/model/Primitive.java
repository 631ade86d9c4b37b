package io.rulemaker.scheduler.model;

import java.util.ArrayList;
import java.util.List;

/** A resource that is managed by a single resource agent. */
public final class Primitive extends Resource {
  /**
   * The configured operations in order, including those inherited from a template (CF-35, CF-53).
   */
  public final List<OperationDefinition> operations = new ArrayList<>();

  private Node connectsTo;

  public Primitive(String id, Resource parent, ResourceConfig config) {
    super(id, parent, config);
  }

  /** Returns the node that this resource connects to, or null if it is not a connection. */
  public Node connectsTo() {
    return connectsTo;
  }

  public void connectTo(Node node) {
    connectsTo = node;
    node.connection = this;
  }

  @Override
  public List<Resource> children() {
    return List.of();
  }

  /**
   * Returns whether this is the connection to a remote node, rather than a guest or bundle node.
   */
  public boolean isRemoteNodeConnection() {
    return connectsTo != null && launcher() == null && config.remoteConnection();
  }
}
