package io.rulemaker.harness.lab;

import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * A host of the lab.
 *
 * @param name the host name, which is also the node name
 * @param address the IPv4 address in the lab's network
 * @param executor whether the host is a non-voting executor instead of a member
 */
public record LabHost(String name, String address, boolean executor) {
  /** Creates a host whose service is a voting member. */
  public LabHost(String name, String address) {
    this(name, address, false);
  }

  public LabHost {
    if (!name.matches("[a-z0-9]([a-z0-9-]{0,30}[a-z0-9])?") || name.equals(Lab.CLIENT)) {
      throw new IllegalArgumentException(
          "invalid host name '" + name + "': use a-z, 0-9 and '-'; 'client' is reserved");
    }
    if (!address.matches("(\\d{1,3}\\.){3}\\d{1,3}")
        || Arrays.stream(address.split("\\.")).anyMatch(part -> Integer.parseInt(part) > 255)) {
      throw new IllegalArgumentException("invalid IPv4 address '" + address + "'");
    }
  }

  /** Returns the host's MAC address, which identifies the host in ARP replies. */
  public String mac() {
    return "02:00:"
        + Arrays.stream(address.split("\\."))
            .map(part -> String.format("%02x", Integer.parseInt(part)))
            .collect(Collectors.joining(":"));
  }

  /** Returns the MAC address of a guest on the given link, numbered from 0. */
  String mac(int link) {
    return "02:0" + link + mac().substring("02:00".length());
  }

  /** Returns the first three octets of the address, with a trailing dot. */
  String network() {
    return address.substring(0, address.lastIndexOf('.') + 1);
  }

  /** Returns the last octet of the address. */
  String number() {
    return address.substring(address.lastIndexOf('.') + 1);
  }
}
