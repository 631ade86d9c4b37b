package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.List;

/** Expands a bundle into containers, addresses, connections, nodes and a clone (BR-5 to BR-9). */
final class BundleReader {
  private static final String HOST_ATTRIBUTES = "container-attribute-target";

  private final Cluster cluster;
  private final Bundle bundle;
  private final BundleSpec spec;

  BundleReader(Cluster cluster, Bundle bundle) {
    this.cluster = cluster;
    this.bundle = bundle;
    this.spec = BundleSpec.read(cluster, bundle.config.definition());
  }

  /** Reads the parts of the bundle. Returns false if the bundle is invalid. */
  boolean read() {
    if (spec == null) {
      return false;
    }
    if (!spec.unique) {
      bundle.makeAnonymous();
    }
    Clone inner = spec.primitive == null ? null : readInner();
    bundle.setContents(
        new Bundle.Settings(spec.image, spec.replicasPerHost, spec.promotedMax), inner);
    if (spec.primitive != null && (inner == null || inner.instances.size() != spec.replicas)) {
      return false;
    }
    List<String> addresses = BundleAddresses.from(spec.firstAddress, spec.replicas);
    BundleContainer container = new BundleContainer(bundle.id, spec, addresses);
    for (int i = 0; i < spec.replicas; i++) {
      if (!readReplica(i, container.toXml(i), addresses.get(i))) {
        return false;
      }
    }
    return true;
  }

  private Clone readInner() {
    boolean promotable = spec.promotedMax > 0;
    String id = ImplicitDefinitions.xmlId(bundle.id + (promotable ? "-master" : "-clone"));
    Element clone = new Element("clone").set("id", id);
    ImplicitDefinitions.Block meta =
        new ImplicitDefinitions.Block("meta_attributes", id + "-meta")
            .add("ordered", "true")
            .add("clone-max", Integer.toString(spec.replicas))
            .add("clone-node-max", Integer.toString(spec.replicasPerHost))
            .add("globally-unique", Boolean.toString(spec.replicasPerHost > 1));
    if (promotable) {
      meta.add("promotable", "true").add("promoted-max", Integer.toString(spec.promotedMax));
    }
    clone.add(meta.toXml());
    clone.add(spec.primitive.copy());
    Clone inner = (Clone) ResourceReader.read(cluster, clone, bundle, "");
    String target = null;
    for (Resource instance : inner == null ? List.<Resource>of() : inner.instances) {
      target = instance.config.meta(HOST_ATTRIBUTES);
    }
    if (target != null) {
      bundle.config.meta().put(HOST_ATTRIBUTES, target);
      inner.config.meta().put(HOST_ATTRIBUTES, target);
    }
    return inner;
  }

  private boolean readReplica(int number, Element containerXml, String address) {
    Primitive container = part(containerXml);
    Primitive ip = address == null ? null : part(addressXml(address));
    if (container == null || (address != null && ip == null)) {
      return keep(number, container, ip, null, null, null, null, false);
    }
    bundle.containers.add(container);
    if (bundle.inner() == null) {
      return keep(number, container, ip, null, null, null, address, true);
    }
    Primitive instance = (Primitive) bundle.inner().instances.get(number);
    container.config.utilization().putAll(instance.config.utilization());
    instance.config.utilization().clear();
    String id = connectionId(number, instance);
    Node node = bundleNode(id);
    ConnectionDefinition connectionXml =
        new ConnectionDefinition(id, container.id)
            .address(address == null ? "#uname" : address)
            .port(spec.port());
    Primitive connection = part(connectionXml.toXml());
    if (connection == null) {
      return keep(number, container, ip, null, null, null, null, false);
    }
    AllowedNodes.bindInstance(instance, node);
    bundle.inner().placement.allowed().put(node, -Score.INFINITY);
    AllowedNodes.banFromRemoteNodes(cluster, connection);
    return keep(number, container, ip, connection, instance, node, address, true);
  }

  private Primitive part(Element xml) {
    return (Primitive) ResourceReader.read(cluster, xml, bundle, "");
  }

  /**
   * Records a replica, even an incomplete one, so that discarding the bundle also discards its
   * parts.
   */
  private boolean keep(
      int number,
      Primitive container,
      Primitive ip,
      Primitive connection,
      Primitive instance,
      Node node,
      String address,
      boolean valid) {
    if (container != null) {
      bundle.replicas.add(
          new Bundle.Replica(number, container, ip, connection, instance, node, address));
    }
    return valid;
  }

  private Element addressXml(String address) {
    String id = ImplicitDefinitions.xmlId(bundle.id + "-ip-" + address);
    Element xml = ImplicitDefinitions.primitive(id, "heartbeat", "IPaddr2");
    xml.add(
        new ImplicitDefinitions.Block("instance_attributes", id + "-attributes")
            .add("ip", address)
            .add("nic", spec.hostInterface)
            .add("cidr_netmask", spec.netmask == null ? "32" : spec.netmask)
            .toXml());
    xml.add(new Element("operations"))
        .add(ImplicitDefinitions.operation(id, "monitor", "60s", null));
    return xml;
  }

  /**
   * Returns the ID for the connection and the bundle node, chosen so that it does not shadow an
   * existing resource.
   */
  private String connectionId(int number, Primitive instance) {
    String id = bundle.id + "-" + number;
    return cluster.resource(id) == null ? id : "pcmk-internal-" + instance.id + "-remote-" + number;
  }

  /**
   * Creates the bundle node, or reuses a configured one, and bans all previously read resources
   * from it.
   */
  private Node bundleNode(String name) {
    Node node = cluster.nodes.named(name);
    if (node == null) {
      node = cluster.nodes.create(name, name, true);
    }
    AllowedNodes.nodesChanged(cluster);
    node.reserve();
    node.attributes.put("#kind", "container");
    for (Resource earlier : cluster.resources) {
      AllowedNodes.banFromBundleNode(earlier, node);
    }
    return node;
  }
}
