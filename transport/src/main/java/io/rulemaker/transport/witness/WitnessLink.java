package io.rulemaker.transport.witness;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.common.release.WitnessReleases;
import io.rulemaker.controller.port.NearMiss;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.membership.WitnessMessage.WitnessVoteRequest;
import io.rulemaker.membership.WitnessMessage.WitnessVoteResponse;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.transport.HandshakeLimiter;
import io.rulemaker.transport.identity.EnrolledKey;
import io.rulemaker.transport.identity.KeyFiles;
import io.rulemaker.transport.identity.KeyList;
import io.rulemaker.transport.identity.NodeKey;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member's connection to the witness of its cluster. Followers keep it open too, so that they can
 * request the vote without delay. A request that cannot be sent is dropped, and the member retries.
 * Thread-safe.
 */
public final class WitnessLink implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WitnessLink.class);

  private static final int MAX_QUEUE_SIZE = 64;

  /** How long the witness may take to process a request, in ms. */
  private static final int PROCESSING_MS = 500;

  /** The minimum time from the start of a failed connection attempt to the next one, in ms. */
  private static final long RETRY_DELAY_MS = 500;

  private static final long CLOSE_TIMEOUT_MS = 500;

  private final KeyFiles keyFiles;
  private final String node;
  private volatile LossDetection timeout;
  private final Consumer<WitnessVoteResponse> responses;
  private final Consumer<NearMiss> nearMisses;

  /** When the first request since the latest response was made, in ms; 0 if there is none. */
  private final AtomicLong silentSinceMs = new AtomicLong();

  private final BlockingQueue<QueuedRequest> pendingRequests =
      new ArrayBlockingQueue<>(MAX_QUEUE_SIZE);
  private DaemonThread writer;
  private NodeKey key;
  private KeyList list;
  private Connection connection;
  private long lastFailureMs = -RETRY_DELAY_MS;
  private volatile PeerLink state;
  private volatile boolean closing;
  private volatile Optional<WitnessReleases> releases = Optional.empty();
  private volatile String requestedProgram;

  /** A queued vote request; {@code vote} is null for a keepalive. */
  private record QueuedRequest(String address, WitnessVoteRequest vote) {}

  /** A single connection, which is closed on the first error. */
  private final class Connection {
    private final String address;
    private final SSLSocket socket;
    private final MessageLines lines;
    private final Set<EnrolledKey> shared = new HashSet<>();
    private volatile boolean closed;

    /** When the oldest unanswered request was sent, in ms; 0 if there is none. */
    private volatile long oldestPendingRequestMs;

    Connection(String address) throws IOException {
      this.address = address;
      readKeys();
      this.socket = handshake(WitnessAddress.parse(address));
      this.lines = new MessageLines(node, socket, (on, text) -> onKeepalive(text));
      try {
        awaitAdmission();
      } catch (IOException e) {
        abort();
        throw notEnrolled(e);
      }
      try {
        DaemonThread.beginOrFail(this::read, "witness-responses");
      } catch (IOException e) {
        abort();
        throw e;
      }
    }

    private SSLSocket handshake(WitnessAddress witness) throws IOException {
      AtomicBoolean identified = new AtomicBoolean();
      try {
        return witness.connect(
            key.tls(
                chain -> {
                  witness.check(chain);
                  identified.set(true);
                }),
            responseTimeoutMs(),
            handshakeTimeoutMs());
      } catch (IOException e) {
        // A rejection can arrive while this node is still writing its part of the handshake.
        throw identified.get() ? notEnrolled(e) : e;
      }
    }

    /**
     * Waits for a first response, because a TLS 1.3 server can reject a client after the handshake.
     */
    private void awaitAdmission() throws IOException {
      socket.setSoTimeout(handshakeTimeoutMs());
      lines.sendKeepalive("");
      byte[] answer = lines.line();
      if (answer == null) {
        throw new EOFException();
      }
      socket.setSoTimeout(0);
      onKeepalive(new String(answer, StandardCharsets.UTF_8));
      // A witness of another release may close the connection at the first vote request.
      sendReleaseRequest();
    }

    private void onKeepalive(String text) {
      releases = WitnessReleases.parse(text);
      onResponse();
    }

    void sendReleaseRequest() throws IOException {
      String program = requestedProgram;
      if (program != null
          && releases.filter(each -> each.releases().mustSwitchFor(program)).isPresent()) {
        lines.sendKeepalive(ReleaseSwitch.REQUEST + program);
      }
    }

    private IOException notEnrolled(IOException cause) {
      if (cause instanceof SocketTimeoutException) {
        return cause;
      }
      return new IOException(
          "it rejects this node; on the witness, run: rulemaker witness enroll " + key.publicKey(),
          cause);
    }

    /**
     * Sends the entries that the witness may not know yet. Executor entries are included, because
     * one may have replaced the entry of a removed member.
     */
    void shareKeys() throws IOException {
      for (EnrolledKey entry : list.entries().values()) {
        if (shared.add(entry)) {
          lines.sendKeepalive(entry.toString());
        }
      }
      shared.retainAll(list.entries().values());
    }

    /** Sends a vote request, or a keepalive if {@code vote} is null. */
    void ask(WitnessVoteRequest vote) throws IOException {
      if (oldestPendingRequestMs == 0) {
        oldestPendingRequestMs = nowMs();
      }
      if (vote == null) {
        lines.sendKeepalive("");
      } else {
        lines.send(vote);
      }
    }

    /**
     * Returns whether a response is overdue. This detects a witness that lost power without closing
     * the connection.
     */
    boolean isResponseOverdue() {
      long since = oldestPendingRequestMs;
      return since > 0 && nowMs() - since > responseTimeoutMs();
    }

    private void onResponse() {
      oldestPendingRequestMs = 0;
      endSilence();
    }

    private void read() {
      try {
        WitnessVoteResponse response;
        while ((response = lines.next(WitnessVoteResponse.class)) != null) {
          onResponse();
          responses.accept(response);
        }
      } catch (IOException e) {
        LOG.debug("Lost the connection to the witness at {}: {}", address, e.getMessage());
      }
      abort();
    }

    void abort() {
      closed = true;
      HandshakeLimiter.close(socket);
    }
  }

  /** Creates a link that connects on first use, and reconnects if a response times out. */
  public WitnessLink(
      Path keyFile,
      String node,
      LossDetection timeout,
      Consumer<WitnessVoteResponse> responses,
      Consumer<NearMiss> nearMisses) {
    this.keyFiles = new KeyFiles(keyFile);
    this.node = node;
    this.timeout = timeout;
    this.responses = responses;
    this.nearMisses = nearMisses;
  }

  /**
   * Returns how long to wait for a response or for a TCP connection, in ms. A round trip may take
   * one lease. A longer wait would let TCP's retransmission backoff prolong an outage.
   */
  private int responseTimeoutMs() {
    return (int) timeout.leaseMs() + PROCESSING_MS;
  }

  private int handshakeTimeoutMs() {
    return 2 * responseTimeoutMs();
  }

  /** The silence begins with a request, so a pause of this process between requests is not one. */
  private void endSilence() {
    long sinceMs = silentSinceMs.getAndSet(0);
    long silentMs = nowMs() - sinceMs;
    if (sinceMs != 0
        && silentMs > Math.max(timeout.ms() / 2, timeout.leaseMs())
        && silentMs < timeout.responseTimeoutMs()) {
      nearMisses.accept(new NearMiss(PeerLink.WITNESS, silentMs, 0));
    }
  }

  /** Sends a vote request to a {@link WitnessAddress} without blocking. */
  public void ask(String address, WitnessVoteRequest vote) {
    enqueue(new QueuedRequest(address, vote));
  }

  /** Connects if necessary and sends a keepalive, without blocking. */
  public void keepAlive(String address) {
    enqueue(new QueuedRequest(address, null));
  }

  /** Returns what the witness has last reported about its releases. */
  public Optional<WitnessReleases> releases() {
    return releases;
  }

  /** Keeps asking the witness to switch to a program that it has installed; null ends that. */
  public void requestRelease(String program) {
    requestedProgram = program;
  }

  /** Returns the state of the link for operators; null if no witness is in use. */
  public PeerLink state() {
    return state;
  }

  /** Clears the reported link state because the cluster no longer has a witness. */
  public void clearState() {
    state = null;
    silentSinceMs.set(0);
    releases = Optional.empty();
  }

  private synchronized void enqueue(QueuedRequest request) {
    if (writer == null && !closing) {
      writer = DaemonThread.begin(this::run, "witness").vital();
    }
    if (state != null && state.up()) {
      silentSinceMs.compareAndSet(0, nowMs());
    }
    if (!pendingRequests.offer(request)) {
      LOG.debug("Dropped a request to the witness: {} requests are already queued", MAX_QUEUE_SIZE);
    }
  }

  private void run() {
    try {
      while (!closing || !pendingRequests.isEmpty()) {
        QueuedRequest request = pendingRequests.poll(CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        if (request != null) {
          send(request);
        }
      }
    } catch (InterruptedException e) {
      LOG.debug("Closing the connection to the witness because its thread was interrupted");
    }
    disconnect();
  }

  private void send(QueuedRequest request) {
    long startMs = nowMs();
    try {
      if (connect(request.address())) {
        if (request.vote() == null) {
          readKeys();
          connection.sendReleaseRequest();
        }
        connection.shareKeys();
        connection.ask(request.vote());
      }
    } catch (IOException | IllegalArgumentException e) {
      String reason =
          e instanceof IOException failure ? WitnessAddress.obstacle(failure) : e.getMessage();
      lastFailureMs = startMs;
      pendingRequests.clear();
      disconnect();
      updateState(request.address(), reason);
    }
  }

  /** Reads the key files. If they become unreadable, the link continues with the known keys. */
  private void readKeys() throws IOException {
    try {
      key = NodeKey.read(keyFiles.key());
      list = keyFiles.readList();
    } catch (IOException e) {
      if (list == null) {
        throw e;
      }
    }
  }

  /**
   * Connects if there is no connection and the retry delay has passed. Returns true if a connection
   * is open.
   */
  private boolean connect(String address) throws IOException {
    if (connection != null
        && (connection.closed
            || connection.isResponseOverdue()
            || !connection.address.equals(address))) {
      disconnect();
    }
    if (connection == null) {
      if (nowMs() - lastFailureMs < RETRY_DELAY_MS || closing) {
        return false;
      }
      connection = new Connection(address);
      pendingRequests.clear(); // Requests queued during the connection attempt are outdated.
      updateState(address, null);
    }
    return true;
  }

  private void disconnect() {
    if (connection != null) {
      connection.abort();
      connection = null;
    }
  }

  private void updateState(String address, String obstacle) {
    PeerLink before = state;
    String where = address.replaceFirst("/.*", "");
    boolean same = before != null && before.up() == (obstacle == null);
    long sinceMs = same ? before.sinceMs() : System.currentTimeMillis();
    state = new PeerLink(PeerLink.WITNESS, 0, where, obstacle == null, sinceMs, obstacle);
    if (!same && obstacle == null) {
      LOG.info("Connected to the witness at {}", where);
    } else if (!same) {
      LOG.warn(
          "The witness at {} is unreachable, so this node cannot obtain its vote: {}",
          where,
          obstacle);
    }
  }

  private static long nowMs() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  /** Briefly waits for queued requests to be sent, then closes the link. */
  @Override
  public void close() {
    closing = true;
    DaemonThread last;
    synchronized (this) {
      last = writer;
    }
    if (last != null) {
      last.await(2 * CLOSE_TIMEOUT_MS);
      last.interrupt();
    }
  }

  public void setLossDetection(LossDetection timeout) {
    this.timeout = timeout;
  }
}
