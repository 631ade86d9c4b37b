package io.rulemaker.transport.jgroups;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.transport.identity.Bytes;
import io.rulemaker.transport.identity.MessageAuthenticator;
import java.io.Closeable;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jgroups.util.Util;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread that runs a {@link FailureDetector}, and its UDP socket on each link. */
final class HeartbeatLoop implements FailureDetector.Datagrams {
  private static final Logger LOG = LoggerFactory.getLogger(HeartbeatLoop.class);

  private static final long BIND_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

  /** Limits the datagrams that are read from one link, so that a flood cannot starve the others. */
  private static final int MAX_BATCH = 256;

  private static final int IPV4_HEADER_BYTES = 28;
  private static final int IPV6_HEADER_BYTES = 48;
  private static final int MAX_PACKET_BYTES = 65_535;

  private final FailureDetector detector;
  private final List<InetSocketAddress> own;
  private final MessageAuthenticator authenticator;
  private final Selector selector = Selector.open();
  private final DatagramChannel[] channels;
  private final NetworkInterface[] devices;
  private final int[] mtus;
  private final boolean[] failureLogged;
  private final ByteBuffer buffer = ByteBuffer.allocate(1 << 16);
  private final DaemonThread thread = new DaemonThread(this::run, "heartbeats").vital();
  private volatile boolean closed;
  private long nextCheckNs;

  /** Creates the loop, given the local address of each link. */
  HeartbeatLoop(
      FailureDetector detector, List<InetSocketAddress> own, MessageAuthenticator authenticator)
      throws IOException {
    this.detector = detector;
    this.own = List.copyOf(own);
    this.authenticator = authenticator;
    this.channels = new DatagramChannel[own.size()];
    this.devices = new NetworkInterface[own.size()];
    this.mtus = new int[own.size()];
    this.failureLogged = new boolean[own.size()];
  }

  void start() {
    detector.setWakeUp(selector::wakeup);
    thread.start();
  }

  private void run() {
    long nextBindNs = System.nanoTime();
    while (!closed) {
      try {
        if (System.nanoTime() - nextBindNs >= 0) {
          nextBindNs = System.nanoTime() + BIND_INTERVAL_NS;
          bind();
        }
        long delayMs = Math.max(1, detector.check(this));
        nextCheckNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(delayMs);
        selector.select(this::receive, delayMs);
      } catch (IOException | RuntimeException e) { // Without this thread, no node is ever lost.
        LOG.error("Internal error while exchanging heartbeats; retrying", e);
        Util.sleep(100);
      }
    }
    Util.close(selector);
    Util.close((Closeable[]) channels);
  }

  private void bind() throws IOException {
    for (int link = 0; link < channels.length; link++) {
      if (channels[link] == null) {
        DatagramChannel channel = DatagramChannel.open();
        try {
          channel.bind(own.get(link)).configureBlocking(false);
          channel.register(selector, SelectionKey.OP_READ, link);
          channels[link] = channel;
        } catch (IOException e) {
          channel.close();
          if (!failureLogged[link]) {
            failureLogged[link] = true;
            LOG.warn(
                "Link {}: cannot receive UDP heartbeats on '{}' ({}); retrying",
                link,
                Addresses.text(own.get(link)),
                e.getMessage());
          }
        }
      }
      mtus[link] = channels[link] == null ? 0 : readMtu(link);
    }
  }

  /** Returns the MTU of a link's interface, or 0. */
  private int readMtu(int link) {
    try {
      InetAddress address = own.get(link).getAddress();
      if (devices[link] == null && !address.isLoopbackAddress()) {
        devices[link] = NetworkInterface.getByInetAddress(address);
      }
      return devices[link] == null ? 0 : Math.min(devices[link].getMTU(), MAX_PACKET_BYTES);
    } catch (SocketException e) {
      devices[link] = null; // The interface was removed or renamed.
      return 0;
    }
  }

  @Override
  public int interfaceMtu(int link) {
    return link < mtus.length ? mtus[link] : 0;
  }

  private void receive(SelectionKey key) {
    int link = (int) key.attachment();
    try {
      // A late check would count as a stall of this host, and delay the detection of a loss.
      for (int i = 0; i < MAX_BATCH && (i == 0 || System.nanoTime() - nextCheckNs < 0); i++) {
        if (!(channels[link].receive(buffer.clear()) instanceof InetSocketAddress source)) {
          return;
        }
        Heartbeat heartbeat = Heartbeat.read(buffer.flip()).orElse(null);
        if (heartbeat != null && heartbeat.link() == link) {
          byte[] tag = Bytes.rest(buffer);
          detector.receive(
              heartbeat, source, node -> heartbeat.isAuthentic(authenticator, node, tag), this);
        }
      }
    } catch (IOException e) {
      LOG.debug("Cannot receive a heartbeat on link {}: {}", link, e.toString());
    }
  }

  @Override
  public void send(String node, InetSocketAddress destination, Heartbeat heartbeat) {
    DatagramChannel channel =
        heartbeat.link() < channels.length ? channels[heartbeat.link()] : null;
    int headerBytes =
        destination.getAddress() instanceof Inet4Address ? IPV4_HEADER_BYTES : IPV6_HEADER_BYTES;
    byte[] datagram =
        channel == null ? null : heartbeat.datagram(authenticator, node, headerBytes).orElse(null);
    try {
      if (datagram != null) {
        channel.send(ByteBuffer.wrap(datagram), destination);
      }
    } catch (IOException | IllegalArgumentException e) {
      LOG.debug("Cannot send a heartbeat to node '{}': {}", node, e.toString());
    }
  }

  /** Stops the detector, and releases the addresses. */
  void close() {
    closed = true;
    selector.wakeup();
    thread.await(1_000);
  }
}
