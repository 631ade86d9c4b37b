package io.rulemaker.node.config;

import com.fasterxml.jackson.annotation.JsonCreator;
import io.rulemaker.common.HostPort;
import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.common.yaml.YamlFile;
import io.rulemaker.controller.Members;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Validates member addresses. The n-th addresses of all members are on one network and form a link,
 * so all members must have the same number of addresses.
 */
final class MemberAddresses {
  /** The maximum number of links between members, the same as in Corosync. */
  private static final int MAX_LINKS = 8;

  /** The {@code members} section as written: a map of names to addresses, or a list of names. */
  record Written(Map<String, List<String>> addresses) {
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    Written {
      addresses.replaceAll((name, list) -> Objects.requireNonNullElse(list, List.of()));
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static Written ofNames(List<String> names) {
      Map<String, List<String>> members = new LinkedHashMap<>();
      names.forEach(name -> members.put(String.valueOf(name), List.of()));
      return new Written(members);
    }
  }

  private MemberAddresses() {}

  /**
   * Validates the member list and returns it in file order. If {@code required} is set, every
   * member must have an address.
   */
  static Map<String, List<String>> check(YamlFile yaml, Written written, boolean required)
      throws YamlException {
    if (written == null || written.addresses().isEmpty()) {
      throw yaml.invalid("/members", "is required; list every member as name: host:port");
    }
    if (written.addresses().size() > Members.RANK_LIMIT) {
      throw yaml.invalid(
          "/members",
          "has more than " + Members.RANK_LIMIT + " entries; add further nodes as executors");
    }
    Map<String, String> owners = new LinkedHashMap<>();
    int links = written.addresses().values().iterator().next().size();
    for (Map.Entry<String, List<String>> member : written.addresses().entrySet()) {
      String name = member.getKey();
      String pointer = "/members/" + name;
      List<String> addresses = member.getValue();
      if (!name.matches(NodeConfigReader.NAME)) {
        throw yaml.error(
            pointer, "invalid name '" + name + "'; use letters, digits, '.', '_' and '-'");
      }
      if (required && addresses.isEmpty()) {
        throw yaml.invalid(pointer, "requires an address (host:port)");
      }
      checkAddresses(yaml, pointer, addresses);
      for (String address : addresses) {
        String owner = owners.put(address, name);
        if (owner != null) {
          throw yaml.error(pointer, "address '" + address + "' is already used by '" + owner + "'");
        }
      }
      if (required && addresses.size() != links) {
        throw yaml.invalid(
            pointer,
            "has %d addresses, but the first member has %d; all need the same number, one per link"
                .formatted(addresses.size(), links));
      }
    }
    return written.addresses();
  }

  /** Validates a list of {@code host:port} addresses of one node. */
  static void checkAddresses(YamlFile yaml, String pointer, List<String> addresses)
      throws YamlException {
    for (String address : addresses) {
      try {
        HostPort.parse(String.valueOf(address));
      } catch (IllegalArgumentException e) {
        throw yaml.error(pointer, e.getMessage());
      }
    }
    if (addresses.size() > MAX_LINKS) {
      throw yaml.invalid(pointer, "has more than " + MAX_LINKS + " addresses");
    }
  }
}
