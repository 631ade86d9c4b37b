package io.rulemaker.transport.jgroups;

import io.rulemaker.common.HostPort;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Parses and formats node addresses as they appear in the configuration. */
public final class Addresses {

  private Addresses() {}

  /**
   * Parses {@code host:port}, and tries to resolve it. The label names the address in error
   * messages.
   */
  private static InetSocketAddress parse(String label, String text) throws LinkException {
    InetSocketAddress address;
    try {
      address = HostPort.parse(text).resolve();
    } catch (IllegalArgumentException e) {
      address = null;
    }
    if (address == null || address.getPort() == 0) {
      throw new LinkException("invalid " + label + ": '" + text + "'; expected host:port", null);
    }
    return address;
  }

  static List<InetSocketAddress> parse(String label, List<String> texts) throws LinkException {
    List<InetSocketAddress> addresses = new ArrayList<>();
    for (String text : texts) {
      InetSocketAddress address = parse(label, text);
      if (address.isUnresolved()) {
        throw LinkException.temporary(
            "cannot resolve %s: '%s'; specify an IP address or fix name resolution"
                .formatted(label, text),
            null);
      }
      addresses.add(address);
    }
    return addresses;
  }

  /** Resolves the addresses of another node, up to the first link for which that fails. */
  static List<InetSocketAddress> resolvable(List<String> texts) {
    try {
      return texts.stream()
          .map(text -> HostPort.parse(text).resolve())
          .takeWhile(address -> !address.isUnresolved())
          .toList();
    } catch (IllegalArgumentException e) {
      return List.of();
    }
  }

  /** Resolves the addresses of this node, and checks that the members could connect to them. */
  public static List<InetSocketAddress> own(
      String node, List<String> texts, Map<String, List<String>> members) throws LinkException {
    List<InetSocketAddress> own = parse("address of this node", texts);
    for (Map.Entry<String, List<String>> peer : members.entrySet()) {
      List<InetSocketAddress> theirs = new ArrayList<>();
      for (String text : peer.getValue()) {
        theirs.add(parse("address of node '" + peer.getKey() + "'", text));
      }
      requireSameNetwork(node, own, peer.getKey(), theirs);
    }
    return own;
  }

  /** Throws unless a node can use at least one of its addresses now. An executor needs no port. */
  public static void requireUsable(
      String node, List<String> texts, Map<String, List<String>> members, boolean isExecutor)
      throws LinkException {
    for (InetSocketAddress address : own(node, texts, members)) {
      try (ServerSocket socket = new ServerSocket()) {
        socket.bind(isExecutor ? new InetSocketAddress(address.getAddress(), 0) : address);
        return;
      } catch (IOException e) {
        // Another link may be usable.
      }
    }
    throw cannotListen(texts, null);
  }

  /** Throws if a link has both IPv4 and IPv6 addresses, between which no connection is possible. */
  public static void requireOneFamilyPerLink(Map<String, List<String>> members)
      throws LinkException {
    Map<Integer, InetSocketAddress> firstOfLink = new HashMap<>();
    for (List<String> texts : members.values()) {
      List<InetSocketAddress> addresses = resolvable(texts);
      for (int link = 0; link < addresses.size(); link++) {
        InetSocketAddress first = firstOfLink.putIfAbsent(link, addresses.get(link));
        if (first != null
            && first.getAddress().getClass() != addresses.get(link).getAddress().getClass()) {
          throw new LinkException(
              "'%s' and '%s' are on one link, so both must be IPv4 or both IPv6"
                  .formatted(text(first), text(addresses.get(link))),
              null);
        }
      }
    }
  }

  static LinkException cannotListen(List<String> own, Throwable cause) {
    return LinkException.temporary(
        "cannot listen on '%s': the address is in use, or does not belong to this host"
            .formatted(String.join(", ", own)),
        cause);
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
      InetAddress other = theirs.get(link).getAddress();
      // Until DNS works, the name of this host can resolve to a loopback address.
      boolean isName =
          !own.get(link).getHostString().equals(own.get(link).getAddress().getHostAddress());
      if (other == null ? ownIsLocal && isName : ownIsLocal != other.isLoopbackAddress()) {
        InetSocketAddress local = ownIsLocal ? own.get(link) : theirs.get(link);
        String name = ownIsLocal ? node : peer;
        throw LinkException.temporary(
            ("address of node '%s' resolves to '%s', which other hosts cannot reach; specify its"
                    + " IP address, or remove '%s' from the '%s' line in /etc/hosts")
                .formatted(name, text(local), name, local.getAddress().getHostAddress()),
            null);
      }
    }
  }

  /** Returns {@code host:port}. */
  static String text(InetSocketAddress address) {
    return HostPort.of(address).toString();
  }
}
