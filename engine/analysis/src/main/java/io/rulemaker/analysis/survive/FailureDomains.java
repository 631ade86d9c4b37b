package io.rulemaker.analysis.survive;

import io.rulemaker.cib.Element;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Finds failure domains, such as racks or sites: the nodes that share a value of an attribute that
 * names a location, or that a fencing level or a colocation uses.
 */
final class FailureDomains {
  /**
   * Matches attribute names that contain a location word, except those of promotion scores and time
   * zones.
   */
  private static final Pattern LOCATION =
      Pattern.compile(
          "(?i)(?!master-|.*time[-_]?zone)(.*[^a-z])?"
              + "(site|region|(availability)?zone|az|dc|data[-_]?cent(er|re)|location|building"
              + "|room|row|rack|chassis|enclosure|hypervisor)(id|name)?([^a-z].*)?");

  private FailureDomains() {}

  /** Returns the nodes of each domain, whether or not they are up. */
  static Map<String, Set<String>> of(Element configuration) {
    Set<String> used = new HashSet<>();
    configuration.descendants("fencing-level").forEach(it -> used.add(it.get("target-attribute")));
    configuration.descendants("rsc_colocation").forEach(it -> used.add(it.get("node-attribute")));
    Map<String, Set<String>> domains = new TreeMap<>();
    for (Element node : configuration.childrenOf("nodes", "node")) {
      for (Element pair : node.grandchildren("instance_attributes", "nvpair")) {
        String name = pair.get("name", "");
        if (used.contains(name) || LOCATION.matcher(name).matches()) {
          domains
              .computeIfAbsent(name + " " + pair.get("value"), place -> new TreeSet<>())
              .add(node.get("uname", ""));
        }
      }
    }
    return domains;
  }
}
