package io.rulemaker.transport.jgroups;

import io.rulemaker.transport.Loopback;
import io.rulemaker.transport.TestKeys;
import io.rulemaker.transport.identity.NodeIdentity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jgroups.Address;
import org.jgroups.JChannel;

/** Runs the production protocol stack with heartbeats only over TCP. */
final class TestStacks implements AutoCloseable {
  private final List<JChannel> channels = new ArrayList<>();
  private final List<HeartbeatLoop> loops = new ArrayList<>();
  private volatile long sendDelayMs;

  /** Returns a running detector without UDP sockets. */
  FailureDetector detector(int lossDetectionMs) throws IOException {
    FailureDetector detector = new FailureDetector(lossDetectionMs, miss -> {}, () -> {});
    HeartbeatLoop loop = new HeartbeatLoop(detector, List.of(), null);
    loops.add(loop);
    loop.start();
    return detector;
  }

  /** Returns a channel with one link that is not connected yet. */
  JChannel channel(
      String name,
      InetSocketAddress own,
      Collection<InetSocketAddress> peers,
      Set<String> members,
      NodeIdentity key,
      int lossDetectionMs)
      throws Exception {
    JChannel channel =
        JGroupsStack.channel(
            transport(own),
            peers,
            members,
            new TlsSockets(key, (executor, socket) -> socket.close()),
            detector(lossDetectionMs));
    channels.add(channel);
    return channel.addAddressGenerator(() -> NodeAddress.of(name, List.of(own)));
  }

  private RedundantTransport transport(InetSocketAddress own) {
    return new RedundantTransport(List.of(own), new LinkDirectory(), new LinkFailures()) {
      @Override
      void transmit(int link, Address to, byte[] packet) throws Exception {
        if (sendDelayMs > 0) {
          Thread.sleep(sendDelayMs);
        }
        super.transmit(link, to, packet);
      }
    };
  }

  /** Delays every further packet of all channels before it is written. */
  void delayPackets(long ms) {
    sendDelayMs = ms;
  }

  /** Connects a cluster of one member. */
  JChannel connectSingle(Path keys, String cluster, int lossDetectionMs) throws Exception {
    List<InetSocketAddress> own = Addresses.parse("address", Loopback.free(1, 1).get(0));
    NodeIdentity key = new TestKeys(keys).identity("a");
    return channel("n0", own.get(0), own, Set.of("n0"), key, lossDetectionMs).connect(cluster);
  }

  @Override
  public void close() {
    channels.forEach(JChannel::close);
    loops.forEach(HeartbeatLoop::close);
  }
}
