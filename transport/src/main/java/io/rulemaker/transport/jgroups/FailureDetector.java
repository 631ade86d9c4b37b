package io.rulemaker.transport.jgroups;

import io.rulemaker.common.thread.ElasticPool;
import io.rulemaker.controller.port.NearMiss;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.scheduler.config.LossDetection;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides that a member or executor is lost, and that a link is down or needs a new connection.
 *
 * <p>A peer is lost after the loss detection time without a sign of life: a TCP message, or the
 * response to a UDP heartbeat. Datagrams have no retransmission backoff, so they show at once that
 * a disturbance has ended. The state of a connection is never evidence. Each node requests the
 * heartbeats that it needs, so nodes can use different timeouts.
 *
 * <p>Times are on a clock that stops while this process is stalled, so that a paused node does not
 * blame its peers. Thread-safe.
 */
public final class FailureDetector {
  private static final Logger LOG = LoggerFactory.getLogger(FailureDetector.class);

  /**
   * The number of heartbeats in the part of the timeout that a tolerated disturbance leaves. The
   * observed silence exceeds the disturbance by up to two intervals.
   */
  private static final int HEARTBEATS_PER_MARGIN = 4;

  /** The bounds of the silence after which a connection is replaced, in ms. */
  private static final long MIN_STALL_MS = 1_000;

  private static final long MAX_STALL_MS = 2_000;

  /** How long an intact connection may take to deliver data after a pause of the peer, in ms. */
  private static final long RESUME_MS = 200;

  /** How long only TCP must work on a link before UDP is considered blocked, in ms. */
  private static final long UDP_BLOCKED_MS = 5_000;

  /** How much slower than a datagram a TCP message may be, because more threads handle it. */
  private static final int TCP_DELAY_FACTOR = 4;

  /** One running instance of another node. */
  public interface Peer {
    /** Requests a heartbeat on all TCP connections, without blocking. */
    void requestHeartbeat();

    /** Aborts the connection on a link, so that a new one is opened. */
    void reconnect(int link);

    /** Called repeatedly while the peer is lost. */
    void lost();
  }

  /** Sends UDP heartbeats without blocking. */
  public interface Datagrams {
    void send(String node, InetSocketAddress destination, Heartbeat heartbeat);

    /** Returns the MTU of a link's interface in bytes, or 0 if the link is not to be probed. */
    default int interfaceMtu(int link) {
      return 0;
    }
  }

  private final LongSupplier clockMs;
  private final Executor callbacks;
  private final Consumer<NearMiss> nearMissListener;
  private final Runnable linkListener;
  private final List<Watch> watches = new CopyOnWriteArrayList<>();
  private volatile LossDetection timeout;
  private volatile Runnable wakeUp = () -> {};

  private final long originMs;
  private long stalledMs;
  private long nextRoundMs;
  private long nextCheckMs;
  private boolean linksChanged;

  private static final class Callbacks {
    static final ElasticPool POOL = new ElasticPool(2, "failure-detector");
  }

  /** Creates a detector. Its callbacks run on other threads, because they can block. */
  FailureDetector(int lossDetectionMs, Consumer<NearMiss> nearMissListener, Runnable linkListener) {
    this(
        lossDetectionMs,
        nearMissListener,
        linkListener,
        () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
        Callbacks.POOL);
  }

  /** Creates a detector that reads the given monotonic clock, and has no threads of its own. */
  public FailureDetector(
      int lossDetectionMs,
      Consumer<NearMiss> nearMissListener,
      Runnable linkListener,
      LongSupplier clockMs,
      Executor callbacks) {
    this.timeout = new LossDetection(lossDetectionMs);
    this.nearMissListener = nearMissListener;
    this.linkListener = linkListener;
    this.clockMs = clockMs;
    this.callbacks = callbacks;
    this.originMs = clockMs.getAsLong();
  }

  LossDetection timeout() {
    return timeout;
  }

  /** Sets the action that causes an early call of {@link #check}. */
  void setWakeUp(Runnable action) {
    wakeUp = action;
  }

  public synchronized void setLossDetection(int ms) {
    long nowMs = nowMs();
    if (ms < timeout.ms()) {
      // The silences so far result from the heartbeat intervals of the longer timeout.
      watches.forEach(watch -> watch.restart(nowMs));
      nextRoundMs = nowMs + 1;
      nextCheckMs = nextRoundMs;
      wakeUp.run();
    }
    timeout = new LossDetection(ms);
  }

  private long marginMs() {
    return timeout.ms() - timeout.toleratedMs();
  }

  private long intervalMs() {
    return marginMs() / HEARTBEATS_PER_MARGIN;
  }

  private long stallMs() {
    return Math.max(MIN_STALL_MS, Math.min(MAX_STALL_MS, timeout.leaseMs()));
  }

  /** Reads the clock. If a check is overdue by more than an interval, this process was stalled. */
  private long nowMs() {
    long nowMs = clockMs.getAsLong() - originMs - stalledMs;
    if (nowMs - nextCheckMs <= intervalMs()) {
      return nowMs;
    }
    stalledMs += nowMs - nextCheckMs;
    return nextCheckMs;
  }

  /**
   * Starts to watch a peer.
   *
   * @param pairId see {@link Heartbeat}
   * @param addresses the peer's address on each link that both nodes have, for display
   */
  public synchronized Watch watch(String node, long pairId, List<String> addresses, Peer peer) {
    Watch watch = new Watch(node, pairId, addresses, peer);
    watches.add(watch);
    linksChanged = true;
    return watch;
  }

  /** Does the work that is due, and returns the time until the next call, in ms. */
  public long check(Datagrams out) {
    List<Runnable> sends = new ArrayList<>();
    long delayMs;
    synchronized (this) {
      long nowMs = nowMs();
      if (nowMs >= nextRoundMs) {
        nextRoundMs = nowMs + intervalMs();
        watches.forEach(watch -> watch.probe(nowMs, out, sends));
      }
      if (nowMs >= nextCheckMs) {
        nextCheckMs = nextRoundMs;
        watches.forEach(watch -> watch.checkDeadline(nowMs));
      }
      if (linksChanged) {
        linksChanged = false;
        callbacks.execute(linkListener);
      }
      delayMs = nextCheckMs - nowMs;
    }
    sends.forEach(Runnable::run);
    return delayMs;
  }

  /** Handles a datagram. The predicate tests whether a given node has written it. */
  public void receive(
      Heartbeat heartbeat, InetSocketAddress source, Predicate<String> isFrom, Datagrams out) {
    for (Watch watch : watches) {
      if (watch.pairId == heartbeat.pairId()
          && heartbeat.link() < watch.links.size()
          && isFrom.test(watch.node)) {
        if (heartbeat.response()) {
          watch.acceptResponse(heartbeat);
        } else if (heartbeat.isProbe() || watch.acceptRequest(heartbeat, source)) {
          out.send(watch.node, source, heartbeat.toResponse());
        }
      }
    }
  }

  /** Returns the state of the links to the peers that have several, or a reduced path MTU. */
  synchronized List<PeerLink> links() {
    return watches.stream()
        .filter(
            watch ->
                watch.links.size() > 1
                    || watch.links.stream().anyMatch(link -> link.state.impaired()))
        .flatMap(watch -> watch.links.stream().map(link -> link.state))
        .toList();
  }

  /** What has been received from one peer on one link. */
  private static final class Link {
    final PathMtu mtu = new PathMtu();
    PeerLink state;
    InetSocketAddress destination;
    boolean destinationIsFixed;
    long lastRequestStampMs = -1;
    long lastResponseStampMs = -1;
    long lastUdpMs;
    long roundTripMs;
    long lastTcpMs;
    long onlyTcpMs;
    long keepConnectionUntilMs;

    Link(PeerLink state) {
      this.state = state;
    }

    long lastArrivalMs() {
      return Math.max(lastUdpMs, lastTcpMs);
    }

    boolean lacksUdp() {
      return lastResponseStampMs < 0 || onlyTcpMs >= UDP_BLOCKED_MS;
    }
  }

  /** Receives the signs of life of one peer. */
  public final class Watch {
    private final String node;
    private final long pairId;
    private final Peer peer;
    private final List<Link> links;
    private boolean heard;
    private long lastSignMs;
    private long stalledAtLastSignMs;
    private long lastMessageMs;
    private long nextTcpRequestMs;
    private long lastProbeMs;
    private long lastTcpRequestMs;
    private int stride = 1;
    private int skippedRounds;
    private final Map<String, Long> rivalsSinceMs = new HashMap<>();

    private Watch(String node, long pairId, List<String> addresses, Peer peer) {
      this.node = node;
      this.pairId = pairId;
      this.peer = peer;
      long sinceMs = System.currentTimeMillis();
      this.links =
          IntStream.range(0, addresses.size())
              .mapToObj(i -> new Link(new PeerLink(node, i, addresses.get(i), true, sinceMs)))
              .toList();
      restart(nowMs());
    }

    private void restart(long nowMs) {
      lastSignMs = nowMs;
      stalledAtLastSignMs = stalledMs;
      lastMessageMs = nowMs;
      nextTcpRequestMs = nowMs;
      for (Link link : links) {
        if (link.state.up()) {
          link.lastUdpMs = nowMs;
          link.lastTcpMs = nowMs;
        }
      }
    }

    /** Sets the peer's UDP address on a link. By default, it is the source of its requests. */
    public void setDestination(int link, InetSocketAddress destination) {
      synchronized (FailureDetector.this) {
        links.get(link).destination = destination;
        links.get(link).destinationIsFixed = true;
      }
    }

    /** Records that this instance of the peer has sent something over TCP. */
    public void messageReceived() {
      synchronized (FailureDetector.this) {
        lastMessageMs = nowMs();
        signOfLife(lastMessageMs);
      }
    }

    /**
     * Probes the peer only in every nth round for as long as it answers. The skipped rounds do not
     * count as silence, so they delay the detection of a loss, by at most a third of the timeout,
     * and never shorten the tolerance.
     */
    void setStride(int rounds) {
      synchronized (FailureDetector.this) {
        stride = rounds;
      }
    }

    /** Records that the connection on a link works. Another instance may be using it. */
    public void dataReceived(int link) {
      synchronized (FailureDetector.this) {
        if (link < links.size()) {
          links.get(link).lastTcpMs = nowMs();
        }
      }
    }

    /** Gives a new connection time to deliver data. */
    void connected(int link) {
      synchronized (FailureDetector.this) {
        if (link < links.size()) {
          links.get(link).keepConnectionUntilMs = nowMs() + stallMs();
        }
      }
    }

    /**
     * Records a message from another instance of the same node. If this instance has missed several
     * heartbeats, the node has restarted; otherwise, the message is a late one from a predecessor.
     */
    void otherInstanceSeen() {
      synchronized (FailureDetector.this) {
        if (nowMs() - lastSignMs >= marginMs()) {
          lastSignMs = Math.min(lastSignMs, nowMs() - timeout.ms() - intervalMs());
          callbacks.execute(peer::lost);
        }
      }
    }

    /**
     * Records contact with an instance of the same node at another address. Returns true once this
     * instance has shown that it is alive too, so that the other one is a duplicate.
     */
    boolean outlives(String rival) {
      synchronized (FailureDetector.this) {
        long sinceMs = rivalsSinceMs.computeIfAbsent(rival, key -> nowMs());
        rivalsSinceMs.values().removeIf(each -> lastSignMs - each > timeout.ms() / 2);
        return lastSignMs - sinceMs > timeout.ms() / 2;
      }
    }

    boolean isLost() {
      synchronized (FailureDetector.this) {
        return nowMs() >= deadlineMs();
      }
    }

    public void close() {
      synchronized (FailureDetector.this) {
        linksChanged |= watches.remove(this);
      }
    }

    /**
     * The timeout counts from the first missed heartbeat, which leaves the whole margin for address
     * resolution, whose retries are 1 s apart. A peer that only answers datagrams cannot take part
     * in the cluster.
     */
    private long deadlineMs() {
      long silentSinceMs = lastSignMs + intervalMs();
      return Math.min(silentSinceMs + timeout.ms(), lastMessageMs + timeout.responseTimeoutMs());
    }

    private void checkDeadline(long nowMs) {
      if (nowMs >= deadlineMs()) {
        callbacks.execute(peer::lost);
      } else {
        nextCheckMs = Math.min(nextCheckMs, deadlineMs());
      }
    }

    private void signOfLife(long nowMs) {
      long localStallMs = stalledMs - stalledAtLastSignMs;
      long silentMs = nowMs - lastSignMs + localStallMs;
      if (heard && silentMs > timeout.ms() / 2 && nowMs < deadlineMs()) {
        NearMiss miss = new NearMiss(node, silentMs, localStallMs);
        callbacks.execute(() -> nearMissListener.accept(miss));
      }
      heard = true;
      lastSignMs = nowMs;
      stalledAtLastSignMs = stalledMs;
    }

    /** Returns whether a request is new. It is no sign of life: the peer may not hear this node. */
    private boolean acceptRequest(Heartbeat request, InetSocketAddress source) {
      synchronized (FailureDetector.this) {
        Link link = links.get(request.link());
        if (request.stampMs() <= link.lastRequestStampMs) {
          return false;
        }
        link.lastRequestStampMs = request.stampMs();
        if (!link.destinationIsFixed) {
          link.destination = source;
        }
        return true;
      }
    }

    private void acceptResponse(Heartbeat response) {
      synchronized (FailureDetector.this) {
        Link link = links.get(response.link());
        long nowMs = nowMs();
        long stampMs = response.stampMs();
        if (nowMs - stampMs >= timeout.ms()) {
          return;
        }
        if (response.isProbe()) {
          link.mtu.confirm(response.probeBytes());
          return;
        }
        if (stampMs <= link.lastResponseStampMs) {
          return;
        }
        if (!isUdpFlowing(link, nowMs)) {
          link.keepConnectionUntilMs = Math.max(link.keepConnectionUntilMs, nowMs + RESUME_MS);
        }
        link.lastResponseStampMs = stampMs;
        link.roundTripMs = nowMs - stampMs;
        link.lastUdpMs = nowMs;
        link.onlyTcpMs = 0;
        signOfLife(nowMs);
      }
    }

    private boolean isUdpFlowing(Link link, long nowMs) {
      return !link.lacksUdp() && nowMs - link.lastUdpMs < 2 * intervalMs();
    }

    private boolean hasAnswered(Link link) {
      return link.lastResponseStampMs >= lastProbeMs && link.lastTcpMs >= lastTcpRequestMs;
    }

    private void skipRound(long nowMs) {
      skippedRounds++;
      lastSignMs = Math.min(nowMs, lastSignMs + intervalMs());
      lastMessageMs = Math.min(nowMs, lastMessageMs + intervalMs());
      for (Link link : links) {
        link.lastUdpMs = Math.min(nowMs, link.lastUdpMs + intervalMs());
        link.lastTcpMs = Math.min(nowMs, link.lastTcpMs + intervalMs());
      }
    }

    private void probe(long nowMs, Datagrams out, List<Runnable> sends) {
      if (skippedRounds + 1 < Math.min(stride, timeout.ms() / 3 / intervalMs())
          && links.stream().allMatch(this::hasAnswered)) {
        skipRound(nowMs);
        return;
      }
      skippedRounds = 0;
      lastProbeMs = nowMs;
      for (Link link : links) {
        InetSocketAddress destination = link.destination;
        if (destination != null) {
          Heartbeat request = new Heartbeat(pairId, link.state.number(), false, nowMs);
          sends.add(() -> out.send(node, destination, request));
          if (isUdpFlowing(link, nowMs)) {
            for (int bytes : link.mtu.nextRound(out.interfaceMtu(request.link()))) {
              Heartbeat probe = new Heartbeat(pairId, request.link(), false, nowMs, bytes);
              sends.add(() -> out.send(node, destination, probe));
            }
          }
        }
        checkUdp(link, nowMs);
        checkConnection(link, nowMs);
        updateState(link);
      }
      // TCP heartbeats reveal a stalled connection, and replace datagrams that do not arrive.
      long idleMs = Math.min(timeout.leaseMs(), MAX_STALL_MS) / 2;
      boolean idle =
          nowMs - lastMessageMs >= idleMs
              || links.stream().anyMatch(link -> nowMs - link.lastTcpMs >= idleMs);
      if ((idle && nowMs >= nextTcpRequestMs)
          || links.stream().noneMatch(link -> isUdpFlowing(link, nowMs))) {
        nextTcpRequestMs = nowMs + idleMs / 2;
        lastTcpRequestMs = nowMs;
        sends.add(peer::requestHeartbeat);
      }
    }

    private void checkUdp(Link link, long nowMs) {
      if (link.onlyTcpMs < UDP_BLOCKED_MS && nowMs - link.lastTcpMs < stallMs()) {
        link.onlyTcpMs += intervalMs();
        if (link.onlyTcpMs >= UDP_BLOCKED_MS) {
          String address = link.state.address();
          callbacks.execute(
              () ->
                  LOG.warn(
                      "Node '{}' ({}) answers over TCP but not over UDP, so a brief network outage"
                          + " can cause a failover; open the members' cluster port for UDP too",
                      node,
                      address));
        }
      }
    }

    /**
     * Replaces a silent connection, whose next retransmission may be far away. While datagrams show
     * that the peer is unreachable or paused, a new connection would be no better. Slow datagrams
     * show an overloaded host, for which each handshake would delay further connections.
     */
    private void checkConnection(Link link, long nowMs) {
      long graceMs = Math.min(TCP_DELAY_FACTOR * link.roundTripMs, timeout.ms());
      if (nowMs - graceMs >= Math.max(link.lastTcpMs + stallMs(), link.keepConnectionUntilMs)
          && (isUdpFlowing(link, nowMs)
              || link.lacksUdp()
              || nowMs - link.lastArrivalMs() >= timeout.ms())) {
        link.keepConnectionUntilMs = nowMs + stallMs();
        link.mtu.searchNow();
        int number = link.state.number();
        callbacks.execute(() -> peer.reconnect(number));
      }
    }

    /** A link is down if it would lose the peer, measured against the peer's other links. */
    private void updateState(Link link) {
      boolean up =
          links.stream()
              .allMatch(
                  other ->
                      other.lastArrivalMs() - link.lastArrivalMs() < timeout.ms()
                          && other.lastTcpMs - link.lastTcpMs < timeout.responseTimeoutMs());
      PeerLink old = link.state;
      if (up != old.up()) {
        link.state =
            new PeerLink(node, old.number(), old.address(), up, System.currentTimeMillis());
      }
      int pathMtu = link.mtu.limitBytes();
      if (pathMtu != link.state.pathMtu()) {
        link.state = link.state.withPathMtu(pathMtu);
      }
      if (link.state.udpBlocked() != (link.onlyTcpMs >= UDP_BLOCKED_MS)) {
        link.state = link.state.withUdpBlocked(!link.state.udpBlocked());
      }
      linksChanged |= !link.state.equals(old);
    }
  }
}
