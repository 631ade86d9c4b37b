package io.rulemaker.node.host;

import io.rulemaker.common.HostPort;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the ARP or IPv6 neighbor caches of the cluster interfaces during a carrier loss, for as
 * long as the service runs. By default, Linux flushes them, and then repeats address resolution
 * only once per second. The failure detector does not allow for that delay. Thread-safe.
 */
public final class NeighborCaches implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NeighborCaches.class);
  private static final Path SYSCTLS = Path.of("/proc/sys/net");

  private final List<String> addresses;
  private final Path changes;
  private final Map<String, InetAddress> resolved = new HashMap<>();

  /** The index of the interface that was last prepared for each address. */
  private final Map<InetAddress, Integer> prepared = new HashMap<>();

  private boolean closed;

  /**
   * Creates an instance that has changed nothing yet.
   *
   * @param addresses the addresses of this node's links, as {@code host:port}
   * @param changes a directory for links to the changed sysctls. It must outlast a crash of the
   *     service, but not a reboot
   */
  public NeighborCaches(List<String> addresses, Path changes) {
    this.addresses = addresses;
    this.changes = changes;
  }

  /** Prepares the interfaces that are new. Only one thread may call this, which can block. */
  public void reconcile() {
    for (String text : addresses) {
      InetAddress address =
          resolved.computeIfAbsent(text, any -> HostPort.parse(text).resolve().getAddress());
      if (address != null && !address.isLoopbackAddress()) {
        prepare(address);
      }
    }
  }

  private synchronized void prepare(InetAddress address) {
    try {
      NetworkInterface device = closed ? null : NetworkInterface.getByInetAddress(address);
      if (device != null) {
        Integer index = device.getIndex();
        if (!index.equals(prepared.put(address, index))) {
          // An address label, such as eth0:1, has the settings of its interface.
          disableEviction(
              device.getName().replaceFirst(":.*", ""), address instanceof Inet4Address);
        }
      }
    } catch (IOException e) {
      LOG.warn(
          "Cannot keep the neighbor cache for {} during a carrier loss ({}); increase loss-detection"
              + " by 1 s to allow for address resolution",
          address.getHostAddress(),
          e.toString());
    }
  }

  private void disableEviction(String device, boolean ipv4) throws IOException {
    String name = ipv4 ? "arp_evict_nocarrier" : "ndisc_evict_nocarrier";
    Path setting = SYSCTLS.resolve(Path.of(ipv4 ? "ipv4" : "ipv6", "conf", device, name));
    if (!Files.readAllLines(setting).equals(List.of("0"))) {
      Path link = Files.createDirectories(changes).resolve(device + "." + name);
      Files.deleteIfExists(link);
      Files.createSymbolicLink(link, setting);
      Files.writeString(setting, "0");
      LOG.info("Set {} to 0 until the service stops, to tolerate a carrier loss", setting);
    }
  }

  /** Restores the settings, including those that a crashed service has left. */
  @Override
  public synchronized void close() throws IOException {
    closed = true;
    if (Files.isDirectory(changes)) {
      try (DirectoryStream<Path> links = Files.newDirectoryStream(changes)) {
        for (Path link : links) {
          if (Files.isWritable(link)) { // The interface may be gone.
            Files.writeString(link, "1");
          }
          Files.delete(link);
        }
      }
    }
  }
}
