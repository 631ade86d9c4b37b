package io.rulemaker.transport.jgroups;

import io.rulemaker.scheduler.config.LossDetection;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jgroups.JChannel;
import org.jgroups.protocols.BaseBundler;
import org.jgroups.protocols.BasicTCP;
import org.jgroups.protocols.FRAG4;
import org.jgroups.protocols.NAKACK4;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.UNICAST4;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.stack.ProtocolStack;
import org.jgroups.util.SocketFactory;

/** Builds the JGroups protocol stack, bottom to top, and sets its timeouts. */
final class JGroupsStack {
  /**
   * The TCP connect timeout. It can be short, because even a busy host's kernel accepts quickly.
   */
  static final int CONNECT_TIMEOUT_MS = 1_000;

  private static final int MAX_FRAME_BYTES = 1 << 20;
  private static final int JOIN_TIMEOUT_MS = 500;

  /**
   * How long a discovery request collects responses. Each response is added to every open request,
   * so the default of one minute makes frequent searches expensive in a large cluster.
   */
  private static final int DISCOVERY_EXPIRY_MS = 2 * JOIN_TIMEOUT_MS;

  /** The interval between searches for other partitions while a member is missing, in ms. */
  private static final int MERGE_INTERVAL_MS = 1_000;

  private static final int MERGE_RESPONSE_TIMEOUT_MS = 1_000;

  /** The timeout after which an unfinished merge is abandoned and retried, in ms. */
  private static final int MERGE_TIMEOUT_MS = 2_000;

  /**
   * How long a node that a merge has left out stays connected beyond the loss detection time:
   * enough for two more merges.
   */
  private static final int MERGE_GRACE_MS = 2 * (MERGE_INTERVAL_MS + MERGE_TIMEOUT_MS);

  /**
   * The interval between requests for missing broadcasts, in ms. A node discards the broadcasts of
   * another partition until it has installed the merged view, and they hold up all later views.
   */
  private static final int RETRANSMIT_INTERVAL_MS = 250;

  /** The maximum number of in-flight messages to one member; beyond it, senders block. */
  private static final int MAX_IN_FLIGHT_MESSAGES = 16_384;

  /** A message that a broken connection has lost arrives after up to four intervals. */
  private static final int RETRANSMIT_INTERVALS_PER_LEASE = 8;

  /** The shortest time for which JGroups keeps the undelivered messages of a silent member. */
  private static final long MIN_RETENTION_MS = 10_000;

  private JGroupsStack() {}

  /**
   * Creates a channel that is not connected yet.
   *
   * @param peers the first address of each member, which identifies it
   * @param members the names of all members
   */
  static JChannel channel(
      RedundantTransport transport,
      Collection<InetSocketAddress> peers,
      Set<String> members,
      SocketFactory sockets,
      FailureDetector detector)
      throws Exception { // JGroups declares the generic Exception.
    prepare(transport, sockets);
    // On Java 21, a few virtual threads that block while holding a lock would stall all others.
    transport.useVirtualThreads(false);
    transport.setThreadFactory(new StackThreads());
    MergeGrace grace = new MergeGrace(() -> detector.timeout().ms() + MERGE_GRACE_MS);
    JChannel channel =
        new JChannel(
            List.of(
                transport,
                new FanOut(),
                new MemberMonitor(detector, transport, grace),
                grace,
                discovery(peers),
                new AdaptiveMerge(MERGE_INTERVAL_MS, MERGE_RESPONSE_TIMEOUT_MS, members),
                new RestartMergeFilter(),
                new NAKACK4().logDiscardMessages(false).setXmitInterval(RETRANSMIT_INTERVAL_MS),
                new UNICAST4().capacity(MAX_IN_FLIGHT_MESSAGES),
                new GMS()
                    .setMembershipChangePolicy(new ViewOrder())
                    .setJoinTimeout(JOIN_TIMEOUT_MS)
                    .setMergeTimeout(MERGE_TIMEOUT_MS)
                    .printLocalAddress(false),
                new FRAG4()));
    StackThreads.replacePool(transport);
    // One sender thread per destination: an unresponsive member must not delay the others (see
    // FanOut).
    ((BaseBundler) transport.getBundler()).useSingleSenderThread(false);
    setLossDetection(channel, (int) detector.timeout().ms());
    return channel;
  }

  /** Sets all timeouts that derive from the loss detection time, even on a connected channel. */
  static void setLossDetection(JChannel channel, int lossDetectionMs) {
    ProtocolStack stack = channel.getProtocolStack();
    stack
        .<MemberMonitor>findProtocol(MemberMonitor.class)
        .detector
        .setLossDetection(lossDetectionMs);
    GMS membership = stack.findProtocol(GMS.class);
    membership.setLeaveTimeout(lossDetectionMs).setViewAckCollectionTimeout(lossDetectionMs / 4);
    LossDetection timeout = new LossDetection(lossDetectionMs);
    UNICAST4 unicast = stack.findProtocol(UNICAST4.class);
    unicast.setConnExpiryTimeout(Math.max(MIN_RETENTION_MS, 2 * timeout.responseTimeoutMs()));
    long intervalMs =
        Math.min(RETRANSMIT_INTERVAL_MS, timeout.leaseMs() / RETRANSMIT_INTERVALS_PER_LEASE);
    if (unicast.getXmitInterval() != intervalMs) {
      unicast.setXmitInterval(intervalMs);
      if (unicast.isXmitTaskRunning()) {
        unicast.stopRetransmitTask();
        unicast.startRetransmitTask();
      }
    }
  }

  /**
   * Returns the discovery protocol, which finds members at their configured addresses. A member
   * whose list is outdated learns the other addresses from its peers.
   */
  private static TCPPING discovery(Collection<InetSocketAddress> peers) {
    return new TCPPING()
        .<TCPPING>setInitialHosts(peers)
        .<TCPPING>setPortRange(0)
        .<TCPPING>discoveryRspExpiryTime(DISCOVERY_EXPIRY_MS)
        .<TCPPING>returnEntireCache(true)
        .<TCPPING>sendCacheOnJoin(true);
  }

  private static void prepare(BasicTCP transport, SocketFactory sockets) {
    transport.setPortRange(0).setBundlerType(PruningBundler.class.getName());
    transport.tcpNodelay(true);
    transport.setSockConnTimeout(CONNECT_TIMEOUT_MS);
    transport.setPeerAddrReadTimeout(CONNECT_TIMEOUT_MS);
    transport.setMaxLength(MAX_FRAME_BYTES);
    transport.logDetails(false);
    transport.setSocketFactory(sockets);
  }
}
