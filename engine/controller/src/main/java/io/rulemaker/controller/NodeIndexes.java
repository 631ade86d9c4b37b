package io.rulemaker.controller;

import static io.rulemaker.cib.value.PercentEncoding.decode;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.NameValueBlocks;
import io.rulemaker.cib.value.PercentEncoding;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The cluster name and the node list indexes that {@code corosync-cmapctl} prints. {@code
 * fence_scsi} derives a node's reservation key from both. If either changed after the node has
 * registered its key, the agent would remove another key, or none, and still report success.
 *
 * <p>With each commit, the leader stores the value of the previous CIB in the root of the next one.
 * An index is never reused, because the key of a removed member may still be registered.
 *
 * @param cluster the first name that the cluster had; null if it has none yet
 * @param byName the index of each node
 * @param next the index for the next new node
 */
public record NodeIndexes(@Nullable String cluster, Map<String, Integer> byName, int next) {
  /** The attribute of the CIB root that stores the value. */
  public static final String ATTRIBUTE = "node-indexes";

  private static final Pattern CLUSTER = Pattern.compile("(?:^| )cluster=(\\S*)");
  private static final Pattern NEXT = Pattern.compile("(?:^| )next=(\\d{1,9})");
  private static final Pattern NODE = Pattern.compile("([^#\\s]+)#(\\d{1,9})");

  public NodeIndexes {
    byName = Collections.unmodifiableMap(new TreeMap<>(byName));
  }

  /** Numbers nodes from 0 in the given order, as Corosync numbers those in its configuration. */
  public static NodeIndexes first(String cluster, Collection<String> nodes) {
    return new NodeIndexes(cluster, Map.of(), 0).limitedTo(nodes);
  }

  /**
   * Returns the indexes of the members and of the cluster nodes in a CIB. Those without a stored
   * index get the next ones: first in the order of the {@code nodes} section, then by name. Release
   * 0.4 stored none and printed the positions in that section, so its keys stay valid.
   */
  public static NodeIndexes of(Element cib, Set<String> members) {
    Set<String> nodes = new LinkedHashSet<>();
    Element configuration = cib.child("configuration");
    for (Element node : configuration.childrenOf("nodes", "node")) {
      if (!"remote".equals(node.get("type"))) {
        nodes.add(node.get("uname", node.id()));
      }
    }
    nodes.addAll(new TreeSet<>(members));
    return parse(cib.get(ATTRIBUTE, ""), configuredName(configuration)).limitedTo(nodes);
  }

  private static @Nullable String configuredName(Element configuration) {
    Element options = configuration.child("crm_config");
    return options == null
        ? null
        : NameValueBlocks.all(options, "cluster_property_set").get("cluster-name");
  }

  private static NodeIndexes parse(String text, @Nullable String defaultCluster) {
    Map<String, Integer> byName = new TreeMap<>();
    NODE.matcher(text)
        .results()
        .forEach(node -> byName.put(decode(node.group(1)), Integer.valueOf(node.group(2))));
    Matcher cluster = CLUSTER.matcher(text);
    Matcher next = NEXT.matcher(text);
    return new NodeIndexes(
        cluster.find() ? decode(cluster.group(1)) : defaultCluster,
        byName,
        next.find() ? Integer.parseInt(next.group(1)) : 0);
  }

  /** Returns the indexes of exactly these nodes. New ones are numbered in the given order. */
  private NodeIndexes limitedTo(Collection<String> nodes) {
    Map<String, Integer> indexes = new TreeMap<>();
    int unused = next;
    for (String node : nodes) {
      Integer known = byName.get(node);
      indexes.put(node, known == null ? unused++ : known);
    }
    return new NodeIndexes(cluster, indexes, unused);
  }

  public void writeTo(Element cib) {
    StringBuilder text = new StringBuilder();
    if (cluster != null) {
      text.append("cluster=" + encode(cluster) + " ");
    }
    text.append("next=" + next);
    byName.forEach((node, index) -> text.append(" " + encode(node) + "#" + index));
    cib.set(ATTRIBUTE, text.toString());
  }

  public static void copy(Element from, Element to) {
    to.set(ATTRIBUTE, from.get(ATTRIBUTE));
  }

  private static String encode(String name) {
    return PercentEncoding.encode(name, "# ");
  }
}
