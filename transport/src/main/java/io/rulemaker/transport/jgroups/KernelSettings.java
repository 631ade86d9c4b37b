package io.rulemaker.transport.jgroups;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sets the sysctls that the cluster links depend on, or logs why it cannot. */
final class KernelSettings {
  private static final Logger LOG = LoggerFactory.getLogger(KernelSettings.class);
  private static final Path IPV4 = Path.of("/proc/sys/net/ipv4");

  private KernelSettings() {}

  /**
   * Keeps the ARP or IPv6 neighbor cache of an interface during a carrier loss. By default, Linux
   * flushes it, and then repeats address resolution only once per second. The failure detector does
   * not allow for that delay.
   */
  static void keepNeighborCache(NetworkInterface device, InetAddress own) {
    set(
        own instanceof Inet4Address
            ? IPV4.resolve("conf/" + device.getName() + "/arp_evict_nocarrier")
            : Path.of("/proc/sys/net/ipv6/conf", device.getName(), "ndisc_evict_nocarrier"),
        0,
        value -> value == 0,
        "heartbeats resume promptly after a carrier loss",
        "increase loss-detection by 1 s to allow for address resolution");
  }

  /**
   * Makes new TCP connections, also over IPv6, begin with small segments. With the value 1, each
   * would first stall for 3 s, which outlasts the timeout of a handshake.
   */
  static void enableMtuProbing() {
    set(
        IPV4.resolve("tcp_mtu_probing"),
        2,
        value -> value == 2,
        "connections survive a path that drops large packets",
        "set net.ipv4.tcp_mtu_probing=2 on the host");
  }

  private static void set(
      Path setting, int value, IntPredicate isSufficient, String purpose, String remedy) {
    try {
      if (!isSufficient.test(Integer.parseInt(Files.readAllLines(setting).get(0)))) {
        Files.writeString(setting, Integer.toString(value));
        LOG.info("Set {} to {}, so that {}", setting, value, purpose);
      }
    } catch (IOException e) {
      LOG.warn("Cannot set {} to {} ({}); {}", setting, value, e.toString(), remedy);
    }
  }
}
