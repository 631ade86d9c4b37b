package io.rulemaker.transport.jgroups;

import io.rulemaker.controller.port.ClusterLink.LinkException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats node addresses as they appear in the configuration. */
final class Addresses {
  private static final Pattern HOST_AND_PORT = Pattern.compile("(.+):(\\d{1,5})");

  private Addresses() {}

  /** Parses and resolves {@code host:port}. The label names the address in error messages. */
  private static InetSocketAddress parse(String label, String text) throws LinkException {
    Matcher parts = HOST_AND_PORT.matcher(text);
    int port = parts.matches() ? Integer.parseInt(parts.group(2)) : 0;
    if (port < 1 || port > 65_535) {
      throw new LinkException("invalid " + label + ": '" + text + "'; expected host:port", null);
    }
    try {
      return new InetSocketAddress(InetAddress.getByName(parts.group(1)), port);
    } catch (UnknownHostException e) {
      throw new LinkException(
          "cannot resolve %s: '%s'; specify an IP address or fix name resolution"
              .formatted(label, text),
          e);
    }
  }

  static List<InetSocketAddress> parse(String label, List<String> texts) throws LinkException {
    List<InetSocketAddress> addresses = new ArrayList<>();
    for (String text : texts) {
      addresses.add(parse(label, text));
    }
    return addresses;
  }

  /** Parses and resolves the addresses of another node. */
  static List<InetSocketAddress> ofNode(String node, List<String> texts) throws LinkException {
    return parse("address of node '" + node + "'", texts);
  }

  /**
   * Rejects a link on which one node has a loopback address and the other does not, because the two
   * could never connect. This commonly happens with Debian's default /etc/hosts.
   */
  static void requireSameNetwork(
      String node, List<InetSocketAddress> own, String peer, List<InetSocketAddress> theirs)
      throws LinkException {
    for (int link = 0; link < Math.min(own.size(), theirs.size()); link++) {
      boolean ownIsLocal = own.get(link).getAddress().isLoopbackAddress();
      if (ownIsLocal != theirs.get(link).getAddress().isLoopbackAddress()) {
        InetSocketAddress local = ownIsLocal ? own.get(link) : theirs.get(link);
        String name = ownIsLocal ? node : peer;
        throw new LinkException(
            ("address of node '%s' resolves to '%s', which other hosts cannot reach; specify its"
                    + " IP address, or remove '%s' from the '%s' line in /etc/hosts")
                .formatted(name, text(local), name, local.getAddress().getHostAddress()),
            null);
      }
    }
  }

  /** Returns {@code host:port}. */
  static String text(InetSocketAddress address) {
    String host = address.getAddress().getHostAddress();
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + address.getPort();
  }
}
