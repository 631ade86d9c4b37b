package io.rulemaker.transport.jgroups;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.scheduler.config.LossDetection;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One end of the exchange between an executor and a member. Every frame is numbered and sent on all
 * links until it is acknowledged, so that it arrives once and in order even if connections break.
 *
 * <p>A packet consists of the number of the last frame received, the number of its own frame (0 for
 * a heartbeat), the frame's length and the frame. An empty frame ends the session. Thread-safe.
 */
final class ExecutorSession {
  private static final Logger LOG = LoggerFactory.getLogger(ExecutorSession.class);

  /** The limit for one frame, and for the frames that the peer has not acknowledged. */
  private static final int MAX_BYTES = 64 << 20;

  private static final int CHUNK_BYTES = 16 << 10;
  private static final int HEARTBEATS_PER_TIMEOUT = 6;

  /** How long a peer whose connections have all closed may take to reconnect, in ms. */
  private static final long RECONNECT_MS = 800;

  private static final byte[] EMPTY = {};

  /** The node that has the session. */
  interface Owner {
    int lossDetectionMs();

    void receive(String sender, ByteBuffer frame);

    /** Called when a peer appears or is lost, in order with the frames of that peer. */
    void presenceChanged();
  }

  final String peer;
  final long id;
  private final List<String> addresses;
  private final Owner owner;

  // The lock of this object guards the connections and the outgoing frames.
  private final Socket[] sockets;
  private final long[] changedMs;
  private final NavigableMap<Long, byte[]> unacknowledged = new TreeMap<>();
  private long unacknowledgedBytes;
  private long sent;

  /** Orders the calls of the owner. A separate lock, so that a busy peer cannot block senders. */
  private final Object delivery = new Object();

  private final AtomicLong remainingMs = new AtomicLong(RECONNECT_MS);
  private volatile long received;
  private volatile boolean established;
  private volatile boolean present;
  private volatile boolean ended;

  /** Creates a session without connections, given the peer's address on each link. */
  ExecutorSession(String peer, long id, List<String> addresses, Owner owner) {
    this.peer = peer;
    this.id = id;
    this.addresses = List.copyOf(addresses);
    this.owner = owner;
    this.sockets = new Socket[addresses.size()];
    this.changedMs = new long[addresses.size()];
    Arrays.fill(changedMs, System.currentTimeMillis());
  }

  /** Returns whether the session has ever had a connection. */
  boolean isEstablished() {
    return established;
  }

  boolean isPresent() {
    return present;
  }

  boolean hasEnded() {
    return ended;
  }

  int linkCount() {
    return addresses.size();
  }

  /** Queues a frame. Drops it if the peer is absent, or has stopped acknowledging frames. */
  synchronized void send(byte[] frame) {
    if (present && unacknowledgedBytes < MAX_BYTES && frame.length <= MAX_BYTES) {
      unacknowledged.put(++sent, frame);
      unacknowledgedBytes += frame.length;
      notifyAll();
    }
  }

  /** Tells the peer, after all queued frames, that this node is leaving. */
  void leave() {
    send(EMPTY);
  }

  /** Uses a connection for a link until it fails, is replaced, or the session ends. */
  void serve(int link, Socket socket) {
    try {
      socket.setTcpNoDelay(true);
      established = true;
      replace(link, socket);
      DaemonThread.begin(() -> write(link, socket), "session-writer");
      DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
      while (!ended) {
        socket.setSoTimeout(owner.lossDetectionMs());
        readPacket(in);
      }
    } catch (ProtocolException e) {
      LOG.warn("Disconnected node '{}': {}", peer, e.getMessage());
      end();
    } catch (IOException e) {
      LOG.debug("Lost the connection to node '{}' on link {}: {}", peer, link, e.toString());
    } finally {
      disconnect(link, socket);
    }
  }

  private synchronized void replace(int link, Socket socket) {
    if (sockets[link] != null) {
      TlsSockets.abort(sockets[link]);
    }
    sockets[link] = socket;
    changedMs[link] = System.currentTimeMillis();
    notifyAll();
  }

  private synchronized void disconnect(int link, Socket socket) {
    if (sockets[link] == socket) {
      replace(link, null);
      if (!isConnected()) {
        remainingMs.accumulateAndGet(RECONNECT_MS, Math::min); // The process has probably exited.
      }
    } else {
      TlsSockets.abort(socket);
    }
  }

  synchronized boolean isConnected() {
    return Arrays.stream(sockets).anyMatch(Objects::nonNull);
  }

  private void readPacket(DataInputStream in) throws IOException {
    acknowledge(in.readLong());
    long number = in.readLong();
    int length = in.readInt();
    if (length < 0 || length > MAX_BYTES || number > received + 1) {
      throw new ProtocolException("it sent an invalid packet");
    }
    ByteArrayOutputStream frame = new ByteArrayOutputStream();
    do {
      byte[] chunk = new byte[Math.min(CHUNK_BYTES, length - frame.size())];
      in.readFully(chunk);
      frame.writeBytes(chunk);
      remainingMs.set(
          JGroupsStack.silenceMs(owner.lossDetectionMs()) + owner.lossDetectionMs() / 10);
    } while (frame.size() < length);
    synchronized (delivery) {
      setPresent(!ended);
      if (!ended && number == received + 1) {
        received = number;
        if (length == 0) {
          end();
        } else {
          owner.receive(peer, ByteBuffer.wrap(frame.toByteArray()));
        }
      }
    }
  }

  private synchronized void acknowledge(long number) throws ProtocolException {
    if (number > sent) {
      throw new ProtocolException("it acknowledged a message that was not sent");
    }
    Map<Long, byte[]> done = unacknowledged.headMap(number, /* inclusive= */ true);
    unacknowledgedBytes -= done.values().stream().mapToLong(frame -> frame.length).sum();
    done.clear();
  }

  private void write(int link, Socket socket) {
    try {
      DataOutputStream out =
          new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
      long written = 0;
      for (Map.Entry<Long, byte[]> next = Map.entry(0L, EMPTY);
          next != null;
          next = awaitFrame(link, socket, written)) {
        out.writeLong(received);
        out.writeLong(next.getKey());
        out.writeInt(next.getValue().length);
        out.write(next.getValue());
        out.flush();
        written = Math.max(written, next.getKey());
      }
    } catch (IOException | InterruptedException e) {
      disconnect(link, socket);
    }
  }

  /** Returns the next frame, or a heartbeat if none comes in time; null if the link is closed. */
  private synchronized Map.Entry<Long, byte[]> awaitFrame(int link, Socket socket, long written)
      throws InterruptedException {
    // A peer that has just started still uses the default timeout.
    long timeoutMs = Math.min(owner.lossDetectionMs(), LossDetection.DEFAULT.ms());
    if (sockets[link] == socket && unacknowledged.higherKey(written) == null) {
      wait(timeoutMs / HEARTBEATS_PER_TIMEOUT);
    }
    return sockets[link] != socket
        ? null
        : Objects.requireNonNullElse(unacknowledged.higherEntry(written), Map.entry(0L, EMPTY));
  }

  /**
   * Counts time toward the peer's loss detection time, and returns whether that has expired. The
   * caller counts its intervals instead of reading a clock, so that a pause of this process does
   * not count.
   */
  boolean expiresAfter(long elapsedMs) {
    return remainingMs.addAndGet(-elapsedMs) <= 0;
  }

  /** Records whether the peer is in this node's view. Its next packet makes it present again. */
  void setPresent(boolean value) {
    synchronized (delivery) {
      if (present != value) {
        present = value;
        owner.presenceChanged();
      }
    }
  }

  /** Ends the session for good, and closes its connections. */
  void end() {
    ended = true;
    setPresent(false);
    for (int link = 0; link < sockets.length; link++) {
      replace(link, null);
    }
  }

  /** Returns the state of each link, if the peer is present and has several. */
  synchronized List<PeerLink> links() {
    List<PeerLink> links = new ArrayList<>();
    for (int link = 0; present && sockets.length > 1 && link < sockets.length; link++) {
      boolean up =
          sockets[link] != null || System.currentTimeMillis() - changedMs[link] < RECONNECT_MS;
      links.add(new PeerLink(peer, link, addresses.get(link), up, changedMs[link]));
    }
    return links;
  }
}
