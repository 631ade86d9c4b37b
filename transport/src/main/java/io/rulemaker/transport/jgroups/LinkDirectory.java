package io.rulemaker.transport.jgroups;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jgroups.Address;
import org.jgroups.stack.IpAddress;

/**
 * Maps nodes to their addresses. A node's first address identifies it on all links, even while it
 * is unreachable at that address.
 */
final class LinkDirectory {
  private final Map<Address, Entry> entries = new ConcurrentHashMap<>();

  /** A node and its addresses in the order of the links. */
  record Entry(String node, List<InetSocketAddress> addresses) {}

  static IpAddress identity(List<InetSocketAddress> addresses) {
    return new IpAddress(addresses.get(0));
  }

  /** Adds a node unless it is already known, so that configured addresses are not overwritten. */
  void learn(String node, List<InetSocketAddress> addresses) {
    entries.putIfAbsent(identity(addresses), new Entry(node, List.copyOf(addresses)));
  }

  void putAddresses(String node, List<InetSocketAddress> addresses) {
    entries.values().removeIf(entry -> entry.node().equals(node));
    learn(node, addresses);
  }

  /** Returns the address that identifies a node; null if the node is unknown. */
  Address identity(String node) {
    return entries.entrySet().stream()
        .filter(entry -> entry.getValue().node().equals(node))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(null);
  }

  Optional<Entry> find(Address identity) {
    return Optional.ofNullable(entries.get(identity));
  }

  /** Returns the address of a node on a link; empty if it has none there, or is unknown. */
  Optional<InetSocketAddress> address(Address identity, int link) {
    if (link == 0 && identity instanceof IpAddress first) {
      return Optional.of(new InetSocketAddress(first.getIpAddress(), first.getPort()));
    }
    return find(identity)
        .map(Entry::addresses)
        .filter(addresses -> link < addresses.size())
        .map(addresses -> addresses.get(link));
  }
}
