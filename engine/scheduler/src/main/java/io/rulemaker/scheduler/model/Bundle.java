package io.rulemaker.scheduler.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** A set of container replicas, each running an instance of one primitive (chapter 05). */
public final class Bundle extends Resource {
  /**
   * One replica of a bundle.
   *
   * @param container the container resource
   * @param address the IP address resource; null if no range is configured
   * @param connection the connection to the bundle node; null without an inner primitive
   * @param instance the inner instance; null without an inner primitive
   * @param node the bundle node; null without an inner primitive
   * @param ipAddress the IP address; null if no range is configured
   */
  public record Replica(
      Primitive container,
      Primitive address,
      Primitive connection,
      Primitive instance,
      Node node,
      String ipAddress) {
    /**
     * Returns the address, container and connection resources in start order, omitting absent ones.
     */
    public List<Primitive> parts() {
      return existing(address, container, connection);
    }
  }

  public final List<Replica> replicas = new ArrayList<>();

  /** The container resources. Placement sorts this list in place. */
  public final List<Primitive> containers = new ArrayList<>();

  private Settings settings;
  private Clone inner;

  /** The container image and the instance limit. */
  public record Settings(String image, int replicasPerHost) {}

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

  /** Returns each replica's container, address and connection, then the inner clone (BR-8). */
  @Override
  public List<Resource> children() {
    List<Resource> list = new ArrayList<>();
    for (Replica replica : replicas) {
      list.addAll(existing(replica.container(), replica.address(), replica.connection()));
    }
    if (inner != null) {
      list.add(inner);
    }
    return list;
  }

  private static List<Primitive> existing(Primitive... parts) {
    return Stream.of(parts).filter(Objects::nonNull).toList();
  }

  /** Returns the inner instance that runs in a container; null for any other resource. */
  public Primitive instanceIn(Resource container) {
    for (Replica replica : replicas) {
      if (replica.container() == container) {
        return replica.instance();
      }
    }
    return null;
  }

  /**
   * Returns the IP address of an inner instance, or null if it has no address or is not an inner
   * instance.
   */
  public String addressOf(Primitive instance) {
    for (Replica replica : replicas) {
      if (replica.instance() == instance) {
        return replica.ipAddress();
      }
    }
    return null;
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
