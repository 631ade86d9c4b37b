package io.rulemaker.scheduler.model;

import java.util.ArrayList;
import java.util.List;

/** A set of container replicas, each running an instance of one primitive (chapter 05). */
public final class Bundle extends Resource {
  /**
   * One replica of a bundle.
   *
   * @param number its zero-based index
   * @param container the container resource
   * @param address the IP address resource; null if no range is configured
   * @param connection the connection to the bundle node; null without an inner primitive
   * @param instance the inner instance; null without an inner primitive
   * @param node the bundle node; null without an inner primitive
   * @param ipAddress the IP address; null if no range is configured
   */
  public record Replica(
      int number,
      Primitive container,
      Primitive address,
      Primitive connection,
      Primitive instance,
      Node node,
      String ipAddress) {}

  public final List<Replica> replicas = new ArrayList<>();

  private Settings settings;
  private Clone inner;

  /** The container image and the instance limits. */
  public record Settings(String image, int replicasPerHost, int promotedMax) {}

  public Bundle(String id, Resource parent, ResourceConfig config) {
    super(id, parent, config);
  }

  /** Returns the clone of the inner primitive, or null if there is none. */
  public Clone inner() {
    return inner;
  }

  /** Returns the bundle's settings, or null until its definition has been read. */
  public Settings settings() {
    return settings;
  }

  /** Sets the bundle's settings and the clone of its inner primitive, which may be null. */
  public void setContents(Settings read, Clone clone) {
    settings = read;
    inner = clone;
  }

  /**
   * Returns the container, address and connection of each replica in turn, then the inner clone
   * (BR-8).
   */
  @Override
  public List<Resource> children() {
    List<Resource> list = new ArrayList<>();
    for (Replica replica : replicas) {
      list.add(replica.container());
      if (replica.address() != null) {
        list.add(replica.address());
      }
      if (replica.connection() != null) {
        list.add(replica.connection());
      }
    }
    if (inner != null) {
      list.add(inner);
    }
    return list;
  }

  /** The containers in their current order; clone-like placement sorts this list. */
  public final List<Primitive> containers = new ArrayList<>();

  /**
   * Returns the replica that a container, address, connection or inner instance belongs to, or
   * null.
   */
  public Replica replicaOf(Resource part) {
    for (Replica replica : replicas) {
      if (replica.container() == part
          || replica.address() == part
          || replica.connection() == part
          || replica.instance() == part) {
        return replica;
      }
    }
    return null;
  }

  /**
   * Returns the IP address of a bundle's inner instance, or null if the primitive is not such an
   * instance or has no address.
   */
  public static String addressOf(Primitive instance) {
    Bundle bundle = instance.enclosingBundle();
    Replica replica = bundle == null ? null : bundle.replicaOf(instance);
    return replica == null || replica.instance() != instance ? null : replica.ipAddress();
  }

  /** Returns the replica that provides the given bundle node, or null. */
  public Replica replicaOn(Node node) {
    for (Replica replica : replicas) {
      if (replica.node() == node) {
        return replica;
      }
    }
    return null;
  }
}
