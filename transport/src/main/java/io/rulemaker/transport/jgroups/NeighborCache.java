package io.rulemaker.transport.jgroups;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Configures the kernel's ARP or IPv6 neighbor cache for a cluster link. By default, Linux flushes
 * it when an interface loses its carrier, and then repeats address resolution only once per second.
 * That would prolong an outage by more than the failure detector allows for.
 */
final class NeighborCache {
  private static final Logger LOG = LoggerFactory.getLogger(NeighborCache.class);

  private NeighborCache() {}

  /** Disables the flush on the interface that has a local address, or logs why it cannot. */
  static void keepOnCarrierLoss(InetAddress own) {
    try {
      NetworkInterface device = NetworkInterface.getByInetAddress(own);
      if (device == null || device.isLoopback()) {
        return;
      }
      Path setting =
          own instanceof Inet4Address
              ? Path.of("/proc/sys/net/ipv4/conf", device.getName(), "arp_evict_nocarrier")
              : Path.of("/proc/sys/net/ipv6/conf", device.getName(), "ndisc_evict_nocarrier");
      if (!Files.readAllLines(setting).contains("0")) {
        Files.writeString(setting, "0");
        LOG.info("Set {} to 0, so that heartbeats resume promptly after a carrier loss", setting);
      }
    } catch (IOException e) {
      LOG.warn(
          "Cannot keep the neighbor cache of '{}' during a carrier loss ({}); increase"
              + " loss-detection by 1 s to allow for address resolution",
          own.getHostAddress(),
          e.toString());
    }
  }
}
