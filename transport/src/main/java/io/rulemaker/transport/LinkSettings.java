package io.rulemaker.transport;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The settings with which a member connects to the others.
 *
 * @param node the name of this member, unique in the cluster
 * @param cluster the name of the cluster; messages from other clusters are ignored
 * @param addresses the listen addresses of this member, {@code host:port}, one for each link
 * @param peers the addresses of the members, by name; may include this member
 * @param key the file with this node's private key
 * @param lossDetectionMs how long a member may be unresponsive before it is considered failed
 */
public record LinkSettings(
    String node,
    String cluster,
    List<String> addresses,
    Map<String, List<String>> peers,
    Path key,
    int lossDetectionMs) {

  public LinkSettings {
    addresses = List.copyOf(addresses);
    peers = Map.copyOf(peers);
  }
}
