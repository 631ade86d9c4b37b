package io.rulemaker.scheduler.config;

import java.util.ArrayList;
import java.util.List;

/** Generates the IP addresses of a bundle's replicas (BR-7). */
final class BundleAddresses {
  private static final int MAX_INCREMENTABLE_OCTET = 253;

  private BundleAddresses() {}

  /**
   * Returns consecutive addresses, starting with the given one.
   *
   * @return one entry per replica; an entry is null if the range is exhausted or no first address
   *     was given
   */
  static List<String> from(String first, int count) {
    List<String> addresses = new ArrayList<>(count);
    String address = first;
    for (int i = 0; i < count; i++) {
      addresses.add(address);
      address = address == null ? null : next(address);
    }
    return addresses;
  }

  /** Returns the next address, or null if the range is exhausted or the address is not IPv4. */
  static String next(String address) {
    String[] parts = address.split("\\.", -1);
    if (parts.length != 4) {
      return null;
    }
    int[] octets = new int[4];
    for (int i = 0; i < 4; i++) {
      if (!parts[i].matches("\\d{1,3}")) {
        return null;
      }
      octets[i] = Integer.parseInt(parts[i]);
    }
    if (octets[3] <= MAX_INCREMENTABLE_OCTET) {
      octets[3]++;
    } else if (octets[2] <= MAX_INCREMENTABLE_OCTET) {
      octets[2]++;
      octets[3] = 1;
    } else {
      return null;
    }
    return octets[0] + "." + octets[1] + "." + octets[2] + "." + octets[3];
  }
}
