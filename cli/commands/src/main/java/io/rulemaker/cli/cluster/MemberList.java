package io.rulemaker.cli.cluster;

import java.util.List;
import java.util.Map;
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
  static MemberList parse(Map<String, String> typed, int port) {
    SortedMap<String, List<String>> addresses = new TreeMap<>();
    typed.forEach(
        (name, text) -> addresses.put(name, AddressArgumentParser.read(name, text, port)));
    return new MemberList(addresses);
  }

  Set<String> names() {
    return addresses.keySet();
  }

  List<String> namesExcept(String node) {
    return names().stream().filter(name -> !name.equals(node)).toList();
  }
}
