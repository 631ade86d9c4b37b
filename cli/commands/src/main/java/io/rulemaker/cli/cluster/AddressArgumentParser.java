package io.rulemaker.cli.cluster;

import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses member addresses given on the command line: {@code s1}, {@code s1=IP} or {@code
 * s1=IP:PORT}.
 */
final class AddressArgumentParser {
  /** Default port of members. */
  static final int PORT = 7800;

  private AddressArgumentParser() {}

  /**
   * Completes the addresses of a member with the default port. If none is given, the member's name
   * is resolved.
   *
   * @param typed comma-separated addresses, one per link; may be empty
   * @param port the default port; 0 if members are connected through brokers
   * @return one {@code host:port} per link
   */
  static List<String> read(String name, String typed, int port) throws CommandFailure {
    if (port == 0) {
      return typed.isEmpty() ? List.of() : List.of(typed.split(","));
    }
    List<String> addresses = new ArrayList<>();
    for (String address : (typed.isEmpty() ? lookUp(name) : typed).split(",")) {
      addresses.add(address.matches(".*:\\d+") ? address : address + ":" + port);
    }
    return addresses;
  }

  /**
   * Parses {@code HOST:PORT}.
   *
   * @param option the option name followed by a space, used as a prefix in error messages; may be
   *     empty
   */
  static InetSocketAddress socket(String option, String text) throws CommandFailure {
    int colon = text.lastIndexOf(':');
    if (colon < 1 || !text.substring(colon + 1).matches("\\d{1,5}")) {
      throw new CommandFailure(
          ExitCodes.USAGE, option + "[" + text + "] is not a valid address; expected HOST:PORT");
    }
    return new InetSocketAddress(
        text.substring(0, colon).replaceAll("[\\[\\]]", ""),
        Integer.parseInt(text.substring(colon + 1)));
  }

  private static String lookUp(String name) throws CommandFailure {
    try {
      InetAddress found = InetAddress.getByName(name);
      if (!found.isLoopbackAddress()) {
        return found.getHostAddress();
      }
    } catch (UnknownHostException e) {
      // an unknown name is reported like one that resolves to a loopback address
    }
    throw new CommandFailure(
        ExitCodes.USAGE, "cannot resolve [" + name + "]; specify its address as " + name + "=IP");
  }
}
