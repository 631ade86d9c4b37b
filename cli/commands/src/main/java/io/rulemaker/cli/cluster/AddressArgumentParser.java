package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.common.HostPort;
import io.rulemaker.membership.Command.MemberAddress;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Parses the member addresses in arguments such as {@code s1=IP} and {@code s1=IP:PORT}. */
final class AddressArgumentParser {
  /** The default port on which members listen. */
  static final int PORT = 7800;

  private AddressArgumentParser() {}

  /**
   * Appends the default port to each address that has no port. If no address is given, resolves the
   * member's name.
   *
   * @param typed comma-separated addresses, one per link; may be empty
   * @param port the default port; 0 if members are connected through brokers
   * @return one {@code host:port} per link
   */
  static List<String> read(String name, String typed, int port) {
    if (port == 0) {
      return typed.isEmpty() ? List.of() : List.of(typed.split(","));
    }
    List<String> addresses = new ArrayList<>();
    for (String address : (typed.isEmpty() ? lookUp(name) : typed).split(",")) {
      HostPort parsed = parse(address, port);
      if (!parsed.isUnicast()) {
        throw INVALID_ARGUMENT.exception(
            "Invalid address '%s': expected the name or IP address of one host.", address);
      }
      addresses.add(parsed.toString());
    }
    return addresses;
  }

  /** Applies {@link #read} to the arguments of several members, in the order of their names. */
  static List<MemberAddress> readAll(Map<String, String> typed, int port) {
    return new TreeMap<>(typed)
        .entrySet().stream()
            .map(
                each ->
                    new MemberAddress(each.getKey(), read(each.getKey(), each.getValue(), port)))
            .toList();
  }

  /** Parses {@code HOST:PORT}. */
  static HostPort parse(String text) {
    return parse(text, -1);
  }

  private static HostPort parse(String text, int defaultPort) {
    try {
      return HostPort.parse(text, defaultPort);
    } catch (IllegalArgumentException e) {
      throw INVALID_ARGUMENT.exception(
          e, "Invalid address '%s': expected HOST:PORT or [IPv6]:PORT.", text);
    }
  }

  /** Returns why this host cannot listen on the host of an address; empty if it can. */
  static Optional<String> whyNotLocal(String address) {
    String name = parse(address).host();
    try {
      // Binding proves nothing: it also succeeds for a broadcast address, or with ip_nonlocal_bind.
      InetAddress host = InetAddress.getByName(name);
      return host.isAnyLocalAddress()
              || host.isLoopbackAddress()
              || NetworkInterface.getByInetAddress(host) != null
          ? Optional.empty()
          : Optional.of("'" + name + "' is not an address of this host");
    } catch (UnknownHostException e) {
      return Optional.of("'" + name + "' cannot be resolved");
    } catch (SocketException e) {
      return Optional.of("the addresses of this host cannot be listed: " + e.getMessage());
    }
  }

  /** Fails unless all addresses belong to this host. The remedy is a sentence without a period. */
  static void requireLocal(String node, List<String> addresses, String remedy) {
    for (String address : addresses) {
      Optional<String> problem = whyNotLocal(address);
      if (problem.isPresent()) {
        throw INVALID_ARGUMENT.exception(
            "Cannot set up this host as '%s': %s. %s. If the host gets the address later, use"
                + " --force.",
            node, problem.get(), remedy);
      }
    }
  }

  private static String lookUp(String name) {
    try {
      InetAddress found = InetAddress.getByName(name);
      if (!found.isLoopbackAddress()) {
        return found.getHostAddress();
      }
    } catch (UnknownHostException e) {
      // Fall through to the error below, which also covers a name that resolves to loopback.
    }
    throw INVALID_ARGUMENT.exception(
        "Cannot resolve '%1$s': specify its address as %1$s=IP.", name);
  }
}
