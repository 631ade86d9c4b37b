package io.rulemaker.transport.jgroups;

import io.rulemaker.transport.identity.Bytes;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jgroups.Address;
import org.jgroups.util.ExtendedUUID;

/** The JGroups address of one instance of a node; it carries the node's name and addresses. */
final class NodeAddress {
  private static final String NAME = "node";

  /**
   * The key under which a node's link addresses are stored. Other nodes need these addresses to
   * reach a member that is not in their list yet.
   */
  private static final String LINKS = "links";

  private NodeAddress() {}

  static Address of(String node, List<InetSocketAddress> addresses) {
    ExtendedUUID address = ExtendedUUID.randomUUID(node).put(NAME, Bytes.utf8(node));
    List<String> texts = addresses.stream().map(Addresses::text).toList();
    address.put(LINKS, Bytes.utf8(String.join(",", texts)));
    return address;
  }

  private static String text(Address address, String key) {
    byte[] text = address instanceof ExtendedUUID extended ? extended.get(key) : null;
    return text == null ? null : new String(text, StandardCharsets.UTF_8);
  }

  static String name(Address address) {
    String name = text(address, NAME);
    return name == null ? String.valueOf(address) : name;
  }

  /** Returns the addresses of the node; empty if the node did not send them. */
  static List<InetSocketAddress> addresses(Address address) {
    String text = text(address, LINKS);
    return text == null ? List.of() : Addresses.resolvable(List.of(text.split(",")));
  }
}
