package io.rulemaker.transport.jgroups;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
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
    ExtendedUUID address = ExtendedUUID.randomUUID(node).put(NAME, bytes(node));
    List<String> texts =
        addresses.stream()
            .map(each -> each.getAddress().getHostAddress() + "/" + each.getPort())
            .toList();
    address.put(LINKS, bytes(String.join(",", texts)));
    return address;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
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
    List<InetSocketAddress> addresses = new ArrayList<>();
    if (text == null) {
      return addresses;
    }
    for (String each : text.split(",")) {
      int slash = each.lastIndexOf('/');
      try {
        InetAddress host = InetAddress.getByName(each.substring(0, slash));
        addresses.add(new InetSocketAddress(host, Integer.parseInt(each.substring(slash + 1))));
      } catch (UnknownHostException | RuntimeException e) {
        return List.of(); // The format is from a different version.
      }
    }
    return addresses;
  }
}
