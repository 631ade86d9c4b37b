package io.rulemaker.scheduler.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.rules.compiler.Fingerprints;
import io.rulemaker.rules.fact.AttributeAge;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks since when each node attribute has had its value. A decision determines the times, and the
 * leader stores them with the node's transient attributes, so that they survive a leader change but
 * not a reboot: {@code <attribute_ages><age name="disk" since="…" value-digest="…"/>}. Nothing is
 * stored unless a policy matches {@link AttributeAge}.
 */
public final class AttributeAges {
  /** The XML attribute that identifies a value. An entry without it applies to any value. */
  public static final String DIGEST = "value-digest";

  private static final String ATTRIBUTES = "transient_attributes";
  private static final String SECTION = "attribute_ages";
  private static final String ENTRY = "age";
  private static final int DIGEST_LENGTH = 12;

  /**
   * When an attribute received a value.
   *
   * @param since the time of the first decision that saw the value, in epoch seconds
   * @param digest a hash of the value
   */
  public record Stamp(long since, String digest) {}

  private AttributeAges() {}

  /** Returns the ages of the attributes of all online nodes. A new value has the age 0. */
  public static List<AttributeAge> facts(Cluster cluster) {
    List<AttributeAge> facts = new ArrayList<>();
    for (Element state : cluster.nodeStates()) {
      Node node = NodeStateReader.nodeOf(cluster, state);
      if (node != null && node.online()) {
        current(node, stored(state), cluster.now)
            .forEach(
                (name, stamp) ->
                    facts.add(
                        new AttributeAge(
                            node.name,
                            name,
                            node.attributes.get(name),
                            cluster.now - stamp.since)));
      }
    }
    return facts;
  }

  /** Returns the stamps by attribute name, for each node whose stored stamps are outdated. */
  public static Map<String, Map<String, Stamp>> updates(Cluster cluster) {
    boolean used = isUsed(cluster);
    Map<String, Map<String, Stamp>> updates = new TreeMap<>();
    for (Element state : cluster.nodeStates()) {
      Node node = NodeStateReader.nodeOf(cluster, state);
      if (node != null && node.online() && state.has("uname")) {
        Map<String, Stamp> stored = stored(state);
        Map<String, Stamp> current = used ? current(node, stored, cluster.now) : Map.of();
        if (!current.equals(stored)) {
          updates.put(state.get("uname"), current);
        }
      }
    }
    return updates;
  }

  /** Returns the CIB of a cluster as it is after the {@link #updates}: a copy, if there are any. */
  public static Element updatedCib(Cluster cluster) {
    Map<String, Map<String, Stamp>> updates = updates(cluster);
    Element cib = updates.isEmpty() ? cluster.cib : cluster.cib.copy();
    updates.forEach(
        (node, stamps) -> write(cib.child("status").child("node_state", "uname", node), stamps));
    return cib;
  }

  /** Replaces the stamps in a {@code <node_state>}. */
  public static void write(Element state, Map<String, Stamp> stamps) {
    Element attributes = state.child(ATTRIBUTES);
    attributes = attributes == null ? state.add(ATTRIBUTES, state.id()) : attributes;
    attributes.removeChildren(child -> child.is(SECTION));
    for (Map.Entry<String, Stamp> each : new TreeMap<>(stamps).entrySet()) {
      attributes
          .getOrCreateChild(SECTION)
          .add(new Element(ENTRY))
          .set("name", each.getKey())
          .set("since", Long.toString(each.getValue().since))
          .set(DIGEST, each.getValue().digest);
    }
  }

  /** Restarts the age of an attribute, even if it has its old value again at the next decision. */
  public static void reset(Element state, String name) {
    for (Element section : state.grandchildren(ATTRIBUTES, SECTION)) {
      section.removeChildren(entry -> name.equals(entry.get("name")));
    }
  }

  /** Returns whether a custom policy matches {@link AttributeAge}. */
  private static boolean isUsed(Cluster cluster) {
    return cluster.policies.user().filter(user -> user.match(AttributeAge.class)).isPresent();
  }

  private static Map<String, Stamp> stored(Element state) {
    Map<String, Stamp> stamps = new TreeMap<>();
    for (Element section : state.grandchildren(ATTRIBUTES, SECTION)) {
      for (Element entry : section.children(ENTRY)) {
        long since = Integers.exactLong(entry.get("since"), Long.MAX_VALUE);
        stamps.put(entry.get("name", ""), new Stamp(since, entry.get(DIGEST, "")));
      }
    }
    return stamps;
  }

  private static Map<String, Stamp> current(Node node, Map<String, Stamp> stored, long now) {
    Map<String, Stamp> stamps = new TreeMap<>();
    node.attributes.forEach(
        (name, value) -> {
          String digest = Fingerprints.of(String.valueOf(value)).substring(0, DIGEST_LENGTH);
          Stamp old = stored.get(name);
          boolean unchanged = old != null && (old.digest.isEmpty() || old.digest.equals(digest));
          // A stamp is in the future if the clock has been set back.
          stamps.put(name, new Stamp(unchanged ? Math.min(old.since, now) : now, digest));
        });
    return stamps;
  }
}
