package io.rulemaker.transport.jgroups;

import io.rulemaker.controller.port.ClusterLink.LinkException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

/** Parses and formats node addresses as they appear in the configuration. */
final class Addresses {
  private Addresses() {}

  /**
   * Parses {@code host:port}; an IPv6 address is enclosed in brackets.
   *
   * @param what names the owner of the address in the error message
   * @throws LinkException if the address is malformed, or its host name cannot be resolved
   */
  static InetSocketAddress parse(String what, String text) throws LinkException {
    int colon = text.lastIndexOf(':');
    if (colon <= 0) {
      throw malformed(what, text);
    }
    int port;
    try {
      port = Integer.parseInt(text.substring(colon + 1));
    } catch (NumberFormatException e) {
      throw malformed(what, text);
    }
    if (port < 1 || port > 65_535) {
      throw malformed(what, text);
    }
    String host = text.substring(0, colon);
    if (host.startsWith("[") && host.endsWith("]")) {
      host = host.substring(1, host.length() - 1);
    }
    try {
      return new InetSocketAddress(InetAddress.getByName(host), port);
    } catch (UnknownHostException e) {
      throw new LinkException(
          what + " [" + text + "] cannot be resolved; specify an IP address or fix name resolution",
          e);
    }
  }

  /** Parses the addresses of one node. */
  static List<InetSocketAddress> parse(String what, List<String> texts) throws LinkException {
    List<InetSocketAddress> addresses = new ArrayList<>();
    for (String text : texts) {
      addresses.add(parse(what, text));
    }
    return addresses;
  }

  /**
   * Rejects a link on which one node has a loopback address and the other does not, because the two
   * could never connect. Debian's default /etc/hosts causes this.
   */
  static void requireSameNetwork(
      String node, List<InetSocketAddress> own, String peer, List<InetSocketAddress> theirs)
      throws LinkException {
    for (int link = 0; link < Math.min(own.size(), theirs.size()); link++) {
      boolean ownIsLocal = own.get(link).getAddress().isLoopbackAddress();
      if (ownIsLocal != theirs.get(link).getAddress().isLoopbackAddress()) {
        InetSocketAddress local = ownIsLocal ? own.get(link) : theirs.get(link);
        throw new LinkException(
            "address of node ["
                + (ownIsLocal ? node : peer)
                + "] resolves to ["
                + text(local)
                + "], which other hosts cannot reach; specify its IP address, or remove ["
                + (ownIsLocal ? node : peer)
                + "] from the ["
                + local.getAddress().getHostAddress()
                + "] line in /etc/hosts",
            null);
      }
    }
  }

  /** Returns {@code host:port}. */
  static String text(InetSocketAddress address) {
    String host = address.getAddress().getHostAddress();
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + address.getPort();
  }

  private static LinkException malformed(String what, String text) {
    return new LinkException(what + " [" + text + "] is not of the form host:port", null);
  }
}
