package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The members that the arguments of a command specify, in the order of their names.
 *
 * @param addresses one {@code host:port} per link for each member
 */
record MemberList(SortedMap<String, List<String>> addresses) {

  /**
   * Parses arguments of the form {@code NODE=ADDRESSES}.
   *
   * @param port the default port; 0 if members are connected through brokers
   */
  static MemberList parse(List<String> typed, int port) {
    SortedMap<String, List<String>> addresses = new TreeMap<>();
    for (String argument : typed) {
      String[] parts = argument.split("=", 2);
      String name = parts[0];
      String text = parts.length == 2 ? parts[1] : "";
      if (addresses.put(name, AddressArgumentParser.read(name, text, port)) != null) {
        throw INVALID_ARGUMENT.exception(
            "Member '%s' is listed twice. List it once, and separate its addresses with commas.",
            name);
      }
    }
    return new MemberList(addresses);
  }

  Set<String> names() {
    return addresses.keySet();
  }

  List<String> namesExcept(String node) {
    return names().stream().filter(name -> !name.equals(node)).toList();
  }
}
