package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Expands a bundle into containers, addresses, connections, nodes and a clone (BR-5 to BR-9). */
final class BundleReader {
  private static final String HOST_ATTRIBUTES = "container-attribute-target";

  private final Cluster cluster;
  private final Bundle bundle;
  private final BundleSpec spec;
  private final List<Primitive> parts = new ArrayList<>();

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
    bundle.setContents(new Bundle.Settings(spec.image, spec.replicasPerHost), inner);
    if (spec.primitive != null && (inner == null || inner.instances.size() != spec.replicas)) {
      return false;
    }
    List<String> addresses = BundleAddresses.from(spec.firstAddress, spec.replicas);
    BundleContainer container = new BundleContainer(bundle.id, spec, addresses);
    for (int i = 0; i < spec.replicas; i++) {
      Bundle.Replica replica = readReplica(i, container.toXml(i), addresses.get(i));
      if (replica == null) {
        parts.forEach(part -> ResourceReader.forget(cluster, part));
        return false;
      }
      bundle.replicas.add(replica);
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
    clone.add(meta.xml);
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

  /** Reads the parts of a replica. Returns null if any part is invalid. */
  private Bundle.Replica readReplica(int number, Element containerXml, String address) {
    Primitive container = part(containerXml);
    Primitive ip = address == null ? null : part(addressXml(address));
    if (container == null || (address != null && ip == null)) {
      return null;
    }
    bundle.containers.add(container);
    if (bundle.inner() == null) {
      return new Bundle.Replica(container, ip, null, null, null, address);
    }
    Primitive instance = (Primitive) bundle.inner().instances.get(number);
    container.config.utilization().putAll(instance.config.utilization());
    instance.config.utilization().clear();
    String id = connectionId(number, instance);
    Node node = bundleNode(id);
    Map<String, String> settings =
        Map.of("remote-addr", address == null ? "#uname" : address, "remote-port", spec.port());
    Primitive connection = part(ImplicitDefinitions.connection(id, container.id, settings));
    if (connection == null) {
      return null;
    }
    AllowedNodes.bindInstance(instance, node);
    bundle.inner().placement.allowed().put(node, -Score.INFINITY);
    AllowedNodes.banFromRemoteNodes(cluster, connection);
    return new Bundle.Replica(container, ip, connection, instance, node, address);
  }

  private Primitive part(Element xml) {
    Primitive part = (Primitive) ResourceReader.read(cluster, xml, bundle, "");
    if (part != null) {
      parts.add(part);
    }
    return part;
  }

  private Element addressXml(String address) {
    String id = ImplicitDefinitions.xmlId(bundle.id + "-ip-" + address);
    return ImplicitDefinitions.monitored(
        id,
        "IPaddr2",
        new ImplicitDefinitions.Block("instance_attributes", id + "-attributes")
            .add("ip", address)
            .add("nic", spec.hostInterface)
            .add("cidr_netmask", spec.netmask == null ? "32" : spec.netmask));
  }

  /**
   * Returns an id for the connection and its node that does not collide with an existing resource
   * id.
   */
  private String connectionId(int number, Primitive instance) {
    String id = bundle.id + "-" + number;
    return cluster.resource(id) == null ? id : "pcmk-internal-" + instance.id + "-remote-" + number;
  }

  /** Creates or reuses the bundle node, and bans all previously read resources from it. */
  private Node bundleNode(String name) {
    Node node = cluster.nodes.named(name);
    if (node == null) {
      node = cluster.nodes.create(name, name, true);
    }
    AllowedNodes.nodesChanged(cluster);
    node.reserveForBundle();
    node.attributes.put("#kind", "container");
    for (Resource earlier : cluster.resources) {
      AllowedNodes.banFromBundleNode(earlier, node);
    }
    return node;
  }
}
