package io.rulemaker.common;

import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import java.net.InetSocketAddress;

/**
 * A network address as operators write it: {@code HOST:PORT}, with an IPv6 address in brackets.
 *
 * @param host a name or an IP address, without brackets; an IPv6 address is stored in its shortest
 *     form
 */
public record HostPort(String host, int port) {
  public HostPort {
    if (host.contains(":")) {
      String address = host.replaceFirst("%[\\w.-]+$", ""); // The interface may be another host's.
      host =
          InetAddresses.toAddrString(InetAddresses.forString(address))
              + host.substring(address.length());
    }
  }

  /** Parses an address that must have a port; see {@link #parse(String, int)}. */
  public static HostPort parse(String text) {
    return parse(text, -1);
  }

  /**
   * Parses an address without resolving it. An IPv6 address without brackets has no port.
   *
   * @throws IllegalArgumentException if the address is invalid
   */
  public static HostPort parse(String text, int defaultPort) {
    IllegalArgumentException cause = null;
    try {
      HostAndPort parsed = HostAndPort.fromString(text);
      int port = parsed.getPortOrDefault(defaultPort);
      if (port >= 0 && !text.matches(".*[^:]:") && parsed.getHost().matches("[\\w.:%-]+")) {
        return new HostPort(parsed.getHost(), port);
      }
    } catch (IllegalArgumentException e) {
      cause = e;
    }
    throw new IllegalArgumentException(
        "invalid address '" + text + "'; expected host:port or [IPv6]:port", cause);
  }

  /** Returns the numeric form of a resolved address. */
  public static HostPort of(InetSocketAddress address) {
    return new HostPort(address.getAddress().getHostAddress(), address.getPort());
  }

  /** Returns whether the host is a name or the address of one host. Names are not resolved. */
  public boolean isUnicast() {
    if (!InetAddresses.isInetAddress(host)) {
      return !host.matches("[\\d.]+");
    }
    var address = InetAddresses.forString(host.replaceFirst("%.*", ""));
    return !address.isAnyLocalAddress() && !address.isMulticastAddress();
  }

  /** Looks up the host. The result is unresolved if that fails. */
  public InetSocketAddress resolve() {
    return new InetSocketAddress(host, port);
  }

  @Override
  public String toString() {
    return HostAndPort.fromParts(host, port).toString();
  }
}
