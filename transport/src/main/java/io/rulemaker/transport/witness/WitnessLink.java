package io.rulemaker.transport.witness;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.membership.WitnessMessage.WitnessVoteRequest;
import io.rulemaker.membership.WitnessMessage.WitnessVoteResponse;
import io.rulemaker.transport.ClusterKey;
import io.rulemaker.transport.HandshakeLimiter;
import io.rulemaker.transport.WireFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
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

  private static final int WAITING = 64;
  private static final int CONNECT_TIMEOUT_MS = 4_000;
  private static final long RETRY_DELAY_MS = 500;
  private static final long CLOSE_TIMEOUT_MS = 500;

  private final Path keyFile;
  private final String node;
  private volatile long silenceMs;
  private final Consumer<WitnessVoteResponse> answers;
  private final WireFormat wire = new WireFormat();
  private final BlockingQueue<QueuedRequest> pendingRequests = new ArrayBlockingQueue<>(WAITING);
  private DaemonThread writer;
  private ClusterKey key;
  private Connection connection;
  private long lastFailureMs = -RETRY_DELAY_MS;
  private volatile PeerLink state;
  private volatile boolean closing;

  /** A queued vote request; {@code question} is null for a keepalive. */
  private record QueuedRequest(String address, WitnessVoteRequest question) {}

  /** A single connection, which is closed on the first error. */
  private final class Connection {
    private final String address;
    private final SSLSocket socket;
    private final MessageLines lines;
    private volatile boolean over;

    /** When the oldest unanswered request was sent, in ms; 0 if there is none. */
    private volatile long oldestPendingRequestMs;

    Connection(String address) throws IOException {
      this.address = address;
      try {
        key = key == null ? ClusterKey.read(keyFile) : key;
      } catch (LinkException e) {
        throw new IOException(e.getMessage(), e);
      }
      this.socket = WitnessAddress.parse(address).connect(key, CONNECT_TIMEOUT_MS);
      this.lines = new MessageLines(wire, node, socket, on -> oldestPendingRequestMs = 0);
      DaemonThread.begin(this::read, "witness-answers");
    }

    /** Sends a vote request, or a keepalive if {@code question} is null. */
    void ask(WitnessVoteRequest question) throws IOException {
      if (oldestPendingRequestMs == 0) {
        oldestPendingRequestMs = nowMs();
      }
      if (question == null) {
        lines.sign();
      } else {
        lines.send(question);
      }
    }

    /**
     * Returns whether a response is overdue. This is needed because a host that loses power does
     * not close its connections.
     */
    boolean isResponseOverdue() {
      long since = oldestPendingRequestMs;
      return since > 0 && nowMs() - since > silenceMs;
    }

    private void read() {
      try {
        for (WitnessVoteResponse answer = lines.next(WitnessVoteResponse.class);
            answer != null;
            answer = lines.next(WitnessVoteResponse.class)) {
          oldestPendingRequestMs = 0;
          answers.accept(answer);
        }
      } catch (IOException e) {
        LOG.debug("Lost the connection to the witness: {}", e.getMessage());
      }
      end();
    }

    void end() {
      over = true;
      HandshakeLimiter.close(socket);
    }
  }

  /**
   * Creates a link that connects on first use.
   *
   * @param keyFile the cluster key file
   * @param silenceMs how long to wait for a response before reconnecting, in ms
   * @param answers receives the witness's responses
   */
  public WitnessLink(
      Path keyFile, String node, long silenceMs, Consumer<WitnessVoteResponse> answers) {
    this.keyFile = keyFile;
    this.node = node;
    this.silenceMs = silenceMs;
    this.answers = answers;
  }

  /**
   * Sends a vote request to a witness without blocking.
   *
   * @param address in the format of {@link WitnessAddress}
   */
  public void ask(String address, WitnessVoteRequest question) {
    enqueue(new QueuedRequest(address, question));
  }

  /** Connects if necessary and sends a keepalive, without blocking. */
  public void keep(String address) {
    enqueue(new QueuedRequest(address, null));
  }

  /** Returns the state of the link for operators; null if no witness is in use. */
  public PeerLink state() {
    return state;
  }

  /** Clears the reported link state because the cluster no longer has a witness. */
  public void forget() {
    state = null;
  }

  private synchronized void enqueue(QueuedRequest request) {
    if (writer == null && !closing) {
      writer = DaemonThread.begin(this::work, "witness");
    }
    if (!pendingRequests.offer(request)) {
      LOG.debug("Dropped a request to the witness: {} requests are already queued", WAITING);
    }
  }

  private void work() {
    try {
      while (!closing || !pendingRequests.isEmpty()) {
        QueuedRequest request = pendingRequests.poll(CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        if (request != null) {
          executeCommand(request);
        }
      }
    } catch (InterruptedException e) {
      LOG.debug("Interrupted; closing the connection to the witness");
    }
    if (connection != null) {
      connection.end();
    }
  }

  private void executeCommand(QueuedRequest request) {
    try {
      if (connect(request.address())) {
        connection.ask(request.question());
      }
    } catch (IOException | IllegalArgumentException e) {
      String why =
          e instanceof IOException failure ? WitnessAddress.obstacle(failure) : e.getMessage();
      failed(request.address(), why);
    }
  }

  /**
   * Connects if necessary and returns whether a connection exists. After a failure, does not retry
   * until a short delay has passed.
   */
  private boolean connect(String address) throws IOException {
    if (connection != null && connection.isResponseOverdue()) {
      failed(
          address, "no response: check that the host is up and that its firewall allows the port");
    }
    if (connection != null && (connection.over || !connection.address.equals(address))) {
      connection.end();
      connection = null;
    }
    if (connection == null) {
      if (nowMs() - lastFailureMs < RETRY_DELAY_MS || closing) {
        return false;
      }
      connection = new Connection(address);
      pendingRequests.clear(); // Requests queued during the connection attempt are outdated.
      is(address, null);
    }
    return true;
  }

  private void failed(String address, String why) {
    lastFailureMs = nowMs();
    if (connection != null) {
      connection.end();
      connection = null;
    }
    is(address, why);
  }

  private void is(String address, String obstacle) {
    PeerLink before = state;
    String where = address.replaceFirst("/.*", "");
    boolean same = before != null && before.up() == (obstacle == null);
    long sinceMs = same ? before.sinceMs() : System.currentTimeMillis();
    state = new PeerLink(PeerLink.WITNESS, 0, where, obstacle == null, sinceMs, obstacle);
    if (!same && obstacle == null) {
      LOG.info("Connected to the witness at {}", where);
    } else if (!same) {
      LOG.warn("The witness at {} is unreachable: {}", where, obstacle);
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

  /** Sets how long to wait for a response before reconnecting, in ms. */
  public void setSilence(long ms) {
    silenceMs = ms;
  }
}
