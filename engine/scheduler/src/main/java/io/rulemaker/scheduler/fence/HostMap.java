package io.rulemaker.scheduler.fence;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Maps node names to the ports of a fence device: {@code node:port;node2:port2,port3} (L-29).
 *
 * @param ports the ports by node name, in the configured order
 */
public record HostMap(Map<String, List<String>> ports) {

  /**
   * Reads {@code pcmk_host_map}. Entries are separated by {@code ;} or white space. In a port, a
   * backslash escapes any character except a comma.
   *
   * @throws IllegalArgumentException with a message for the user if an entry names no port
   */
  public static HostMap parse(String text) {
    Map<String, List<String>> ports = new LinkedHashMap<>();
    for (String entry : text.trim().split("(?<!\\\\)[;\\s]+")) {
      if (entry.isEmpty()) {
        continue;
      }
      int separator = entry.replace('=', ':').indexOf(':');
      if (separator <= 0 || separator == entry.length() - 1) {
        throw new IllegalArgumentException(
            "pcmk_host_map entry '" + entry + "' has no port; expected NODE:PORT;NODE2:PORT2");
      }
      List<String> list =
          ports.computeIfAbsent(entry.substring(0, separator), k -> new ArrayList<>());
      for (String port : entry.substring(separator + 1).split(",")) {
        if (!port.isEmpty()) {
          list.add(port.replaceAll("\\\\(.)", "$1"));
        }
      }
    }
    return new HostMap(ports);
  }

  /** Reads a list of hosts, separated by commas, semicolons or white space. */
  public static List<String> hosts(String text) {
    return List.of(text.trim().split("[,;\\s]+"));
  }
}
