package io.rulemaker.scheduler.model;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.PercentEncoding;
import io.rulemaker.cib.value.Require;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A node that may be running a resource, which therefore must not be activated elsewhere.
 *
 * @param resource the ID of the instance; null if the node may be running any resource
 * @param promoted whether the instance may be promoted
 */
public record Holder(String node, Contact contact, String resource, boolean promoted)
    implements Comparable<Holder> {

  /**
   * The attribute of the status root with the holders that need attention. The scheduler reads it.
   */
  public static final String REPORTED = "possible-holders";

  /** The exit reason of a doubtful instance's stop that failed like its probe. */
  public static final String CANNOT_STOP = "the agent can neither check nor stop the resource";

  private static final Comparator<Holder> ORDER =
      Comparator.comparing(Holder::node)
          .thenComparing(Holder::resource, Comparator.nullsFirst(Comparator.naturalOrder()))
          .thenComparing(Holder::contact)
          .thenComparing(Holder::promoted);

  /** The relation of a node to the leader. */
  public enum Contact {
    /** The node has reported its resources in this term, and accepts the leader's actions. */
    ADMITTED,
    /** The node is admitted, but its agent cannot check an instance that was active there. */
    DOUBTFUL,
    /** The node was up in an earlier term, and is expected to report its resources. */
    AWAITED,
    /** The node is unreachable, and not confirmed down. */
    LOST,
    /** The node has shut down gracefully, but did not stop all resources. */
    LEFT;

    /** Returns the stable machine-readable identifier, such as {@code lost}. */
    public String id() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public Holder {
    Require.name(node, "node");
    Require.present(contact, "contact");
    Require.nameOrNull(resource, "resource");
  }

  /** Returns a holder whose resources are unknown. */
  public static Holder ofAnything(String node, Contact contact) {
    return new Holder(node, contact, null, true);
  }

  /** Returns an admitted node as the holder of an instance, regardless of its role. */
  public static Holder connected(String node, String instance) {
    return new Holder(node, Contact.ADMITTED, instance, false);
  }

  /** Returns whether this node may be running a primitive, or one of its clone instances. */
  public boolean mayHold(String primitive) {
    return resource == null
        || InstanceIds.stripInstanceNumber(resource)
            .equals(InstanceIds.stripInstanceNumber(primitive));
  }

  /** Returns whether this is the holder of exactly one instance on a node. */
  public boolean is(String name, String instance) {
    return node.equals(name) && instance.equals(resource);
  }

  /** Returns whether this holder's instance is the given one, also after cloning or uncloning. */
  public boolean overlaps(String instance) {
    return List.of(instance, InstanceIds.stripInstanceNumber(instance)).contains(resource)
        || InstanceIds.stripInstanceNumber(resource).equals(instance);
  }

  /** Returns whether a CIB defines a resource that this node may be running. */
  public boolean isConfiguredIn(Element cib) {
    return cib.child("configuration").descendants("primitive").stream()
        .anyMatch(primitive -> mayHold(primitive.get("id", "")));
  }

  /** Returns the alternative ways to release this holder, the least disruptive first. */
  public List<Remedy> remedies() {
    return switch (contact) {
      case ADMITTED -> List.of(Remedy.RELEASE);
      case DOUBTFUL -> List.of(Remedy.REFRESH, Remedy.RELEASE);
      case AWAITED -> List.of(Remedy.START_SERVICE, Remedy.CONFIRM_DOWN);
      case LOST -> List.of(Remedy.START_SERVICE, Remedy.FENCE, Remedy.CONFIRM_DOWN);
      case LEFT -> List.of(Remedy.START_SERVICE, Remedy.RELEASE, Remedy.FENCE, Remedy.CONFIRM_DOWN);
    };
  }

  /** Returns the problem and its remedies, in one line. */
  public String describe() {
    String problem =
        switch (contact) {
          case ADMITTED, DOUBTFUL ->
              "%1$s may be running %2$s, which is not activated elsewhere until a probe or a stop"
                  + " shows that it is not. If this persists, ";
          case AWAITED ->
              "No resource is activated until %1$s has reported what it runs. If this persists,"
                  + " check its disk, then ";
          case LOST ->
              "%1$s is lost and may be running resources, which are not activated elsewhere until"
                  + " it rejoins or is fenced. Either ";
          case LEFT ->
              "%1$s shut down without stopping %2$s, which is not activated elsewhere. Either ";
        };
    return remedies().stream()
        .map(remedy -> remedy.text)
        .collect(Collectors.joining(", or ", problem, "."))
        .formatted(node, resource);
  }

  /** Returns the holders in an attribute of a CIB's root. Malformed entries are ignored. */
  public static Set<Holder> read(Element cib, String attribute) {
    return Arrays.stream(cib.get(attribute, "").split(" "))
        .flatMap(Holder::parseIfValid)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Replaces an attribute of a CIB's root, or removes it if there are no holders. */
  public static void write(Element cib, String attribute, Collection<Holder> holders) {
    String text = holders.stream().sorted().map(Holder::encode).collect(Collectors.joining(" "));
    cib.set(attribute, text.isEmpty() ? null : text);
  }

  /** Returns {@code NODE/CONTACT/RESOURCE/ROLE}, with percent-encoded names. */
  public String encode() {
    return String.join(
        "/",
        escape(node),
        contact.id(),
        resource == null ? "" : escape(resource),
        promoted ? "promoted" : "started");
  }

  private static String escape(String name) {
    return PercentEncoding.encode(name, "/, ");
  }

  /**
   * Reverses {@link #encode}.
   *
   * @throws IllegalArgumentException if the entry is malformed
   */
  public static Holder parse(String entry) {
    List<String> parts = List.of(entry.split("/"));
    if (parts.size() != 4 || !parts.get(3).matches("promoted|started")) {
      throw new IllegalArgumentException("expected NODE/CONTACT/RESOURCE/ROLE");
    }
    return new Holder(
        PercentEncoding.decode(parts.get(0)),
        Contact.valueOf(parts.get(1).toUpperCase(Locale.ROOT)),
        parts.get(2).isEmpty() ? null : PercentEncoding.decode(parts.get(2)),
        parts.get(3).equals("promoted"));
  }

  private static Stream<Holder> parseIfValid(String entry) {
    try {
      return entry.isEmpty() ? Stream.empty() : Stream.of(parse(entry));
    } catch (IllegalArgumentException e) {
      return Stream.empty(); // The CIB may come from a file that a user has edited.
    }
  }

  /** Returns whether this is an instance that the given node has left running. */
  public boolean isLeftBy(String name) {
    return contact == Contact.LEFT && node.equals(name) && resource != null;
  }

  @Override
  public int compareTo(Holder other) {
    return ORDER.compare(this, other);
  }
}
