package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.AgentName;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.ResourceConfig;

/** Reads resource definitions (CF-34 to CF-52, BR-1 to BR-9). */
public final class ResourceReader {
  private ResourceReader() {}

  /**
   * Creates the next instance of a clone from its child definition, registers it and appends it to
   * the clone (CF-50, CL-7 step 6).
   *
   * @param removed whether to mark the instance and its members as removed
   */
  public static Resource createInstance(Cluster cluster, Clone clone, boolean removed) {
    AllowedNodes.nodesChanged(cluster);
    return CloneReader.createInstance(cluster, clone, removed);
  }

  /**
   * Creates and registers a top-level primitive for a history entry whose resource is no longer
   * configured (ST-21). A configured resource with the same ID keeps precedence in lookups. The
   * caller must ban the primitive from all nodes or make it unmanaged, and must create the remote
   * node of a connection.
   *
   * @return the primitive, or null if the entry specifies no agent
   */
  public static Primitive createRemoved(Cluster cluster, Element lrmResource) {
    Element definition = new Element("primitive");
    lrmResource.forEachAttribute(definition::set);
    AgentName agent = lrmResource.id() == null ? null : agent(cluster, definition);
    if (agent == null) {
      return null;
    }
    ResourceConfig config = new ResourceSettings(cluster, definition, agent, null, null).read();
    Primitive removed = new Primitive(lrmResource.id(), null, config);
    removed.seen.remove();
    OperationReader.read(cluster, removed);
    AllowedNodes.nodesChanged(cluster);
    AllowedNodes.fill(cluster, removed);
    cluster.resourcesById.putIfAbsent(removed.id, removed);
    cluster.resources.add(removed);
    return removed;
  }

  /**
   * Reads and registers a resource and its descendants.
   *
   * @param parent the enclosing collective resource; null at the top level
   * @param number the instance number; empty outside clones
   * @return the resource, or null if it is invalid, in which case no part of it is registered
   */
  static Resource read(Cluster cluster, Element written, Resource parent, String number) {
    if (written.id() == null || written.id().isEmpty()) {
      cluster.error(
          Code.MISSING_SETTING,
          written,
          "the resource is ignored because it has no id",
          "add an id");
      return null;
    }
    String id = number.isEmpty() ? written.id() : written.id() + ":" + number;
    if (cluster.resource(id) != null) {
      cluster.error(
          Code.DUPLICATE_ID,
          written,
          "duplicate resource id '" + id + "'; the later resource is ignored",
          "choose another id");
      return null;
    }
    Element definition = TemplateExpansion.expand(cluster, written);
    AgentName agent = definition == null ? null : agent(cluster, definition);
    if (agent == null) {
      return null;
    }
    ResourceConfig config =
        new ResourceSettings(cluster, definition, agent, parent, number.isEmpty() ? null : number)
            .read();
    Resource resource = create(cluster, id, parent, config);
    if (resource == null) {
      return null;
    }
    cluster.resourcesById.put(id, resource);
    if (!readOperationsOrChildren(cluster, resource, number)) {
      forget(cluster, resource);
      return null;
    }
    AllowedNodes.fill(cluster, resource);
    return resource;
  }

  private static Resource create(
      Cluster cluster, String id, Resource parent, ResourceConfig config) {
    return switch (config.definition().name()) {
      case "primitive" -> new Primitive(id, parent, config);
      case "group" -> new Group(cluster, id, parent, config);
      case "clone" -> {
        Clone.Settings settings = new CloneReader(cluster, config).read();
        yield settings == null ? null : new Clone(id, parent, config, settings);
      }
      case "bundle" -> new Bundle(id, parent, config);
      default -> throw new IllegalArgumentException("not a resource: " + config.definition());
    };
  }

  /**
   * Returns the agent of a primitive, {@code AgentName.NONE} for a collective resource, or null if
   * a primitive lacks its class or type.
   */
  private static AgentName agent(Cluster cluster, Element definition) {
    if (!definition.is("primitive")) {
      return AgentName.NONE;
    }
    AgentName agent = AgentName.of(definition);
    if (agent.agentClass() == null || agent.type() == null) {
      cluster.error(
          Code.MISSING_SETTING,
          definition,
          (agent.agentClass() == null ? "class" : "type") + " is missing; the resource is ignored",
          "specify the agent, such as class=ocf provider=heartbeat type=IPaddr2");
      return null;
    }
    if (agent.agentClass().equals("ocf") && agent.provider() == null) {
      cluster.error(
          Code.MISSING_SETTING,
          definition,
          "ocf agent '" + agent.type() + "' has no provider",
          "set the agent's provider, such as provider=heartbeat");
    }
    if (agent.isFenceDevice()) {
      cluster.markFencingAvailable();
    }
    return agent;
  }

  /** Reads the operations or children of a resource. Returns false if the resource is invalid. */
  private static boolean readOperationsOrChildren(
      Cluster cluster, Resource resource, String number) {
    if (resource instanceof Group group) {
      return readMembers(cluster, group, number);
    }
    if (resource instanceof Clone clone) {
      return CloneReader.createInstances(cluster, clone);
    }
    if (resource instanceof Bundle bundle) {
      return new BundleReader(cluster, bundle).read();
    }
    OperationReader.read(cluster, (Primitive) resource);
    return true;
  }

  /** Reads the members of a group, and returns false if it has none (CF-47). */
  private static boolean readMembers(Cluster cluster, Group group, String number) {
    Element definition = group.config.definition();
    for (Element child : definition.children("primitive")) {
      if (read(cluster, child, group, number) instanceof Primitive member) {
        group.members.add(member);
      }
    }
    if (group.members.isEmpty()) {
      cluster.error(
          Code.MISSING_SETTING,
          definition,
          "the group is ignored because it has no members",
          "add primitives, or remove the group");
    }
    return !group.members.isEmpty();
  }

  /** Unregisters a discarded resource and its descendants. */
  static void forget(Cluster cluster, Resource resource) {
    resource.subtree().forEach(part -> cluster.resourcesById.remove(part.id, part));
  }
}
