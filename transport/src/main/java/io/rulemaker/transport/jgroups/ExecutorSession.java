package io.rulemaker.transport.jgroups;

import io.rulemaker.cib.Limit;
import io.rulemaker.common.DaemonThread;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One end of the exchange between an executor and a member. Every frame is numbered and sent on all
 * links until it is acknowledged, so that it arrives once and in order even if connections break.
 *
 * <p>A packet consists of the number of the last frame received, the number of its own frame (0 for
 * a heartbeat, -1 to request one), the frame's length and the frame. An empty frame ends the
 * session. Thread-safe.
 */
final class ExecutorSession implements FailureDetector.Peer {
  private static final Logger LOG = LoggerFactory.getLogger(ExecutorSession.class);

  /** The limit for one frame, and for the frames that the peer has not acknowledged. */
  private static final int MAX_BYTES = Limit.MESSAGE.max();

  private static final int CHUNK_BYTES = 16 << 10;

  // A member reads at most 2,000 packets or 32 MB per second from a connection, after a burst of
  // one second. That exceeds an executor's quota, but bounds the work of discarding a flood.
  private static final long PACKET_NS = 500_000;
  private static final long BYTE_NS = 31;
  private static final long BURST_NS = 1_000_000_000;

  private static final long HEARTBEAT = 0;
  private static final long HEARTBEAT_REQUEST = -1;

  private static final byte[] EMPTY = {};

  /** The node that has the session. */
  interface Owner extends DuplicateListener {

    void receive(String sender, ByteBuffer frame);

    /** Called when a peer appears or is lost, in order with the frames of that peer. */
    void presenceChanged();
  }

  final String peer;
  final long id;
  private final Owner owner;
  private final boolean onMember;
  final FailureDetector.Watch watch;

  /** The addresses from which an executor has connected, each with those that it specified. */
  final Set<String> origins = ConcurrentHashMap.newKeySet();

  // The lock of this object guards the connections and the outgoing frames.
  private final Socket[] sockets;
  private final boolean[] requestDue;
  private final boolean[] heartbeatDue;
  private final NavigableMap<Long, byte[]> unacknowledged = new TreeMap<>();
  private long unacknowledgedBytes;
  private long sent;

  /** Orders the calls of the owner. A separate lock, so that a busy peer cannot block senders. */
  private final Object delivery = new Object();

  private volatile long received;
  private volatile boolean established;
  private volatile boolean present;
  private volatile boolean ended;

  /** Creates a session without connections, given the peer's address on each link. */
  ExecutorSession(
      String peer,
      long id,
      List<String> addresses,
      Owner owner,
      FailureDetector detector,
      boolean onMember) {
    this.peer = peer;
    this.id = id;
    this.owner = owner;
    this.sockets = new Socket[addresses.size()];
    this.onMember = onMember;
    this.requestDue = new boolean[sockets.length];
    this.heartbeatDue = new boolean[sockets.length];
    this.watch = detector.watch(peer, id, addresses, this);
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
    return sockets.length;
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
      socket.setSoTimeout(0);
      established = true;
      watch.connected(link);
      if (!onMember) {
        watch.setDestination(link, (InetSocketAddress) socket.getRemoteSocketAddress());
      }
      replace(link, socket);
      DaemonThread.beginOrFail(() -> write(link, socket), "session-writer");
      DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
      for (long nextNs = System.nanoTime() - BURST_NS; !ended; ) {
        long costNs = PACKET_NS + BYTE_NS * readPacket(link, in);
        long nowNs = System.nanoTime();
        nextNs = nowNs + Math.max(nextNs - nowNs, -BURST_NS) + costNs;
        if (onMember) {
          LockSupport.parkNanos(nextNs - nowNs);
        }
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
    notifyAll();
  }

  private synchronized void disconnect(int link, Socket socket) {
    if (sockets[link] == socket) {
      replace(link, null);
    } else {
      TlsSockets.abort(socket);
    }
  }

  synchronized boolean isConnected() {
    return Arrays.stream(sockets).anyMatch(Objects::nonNull);
  }

  /** Handles the next packet, and returns the length of its frame. */
  private int readPacket(int link, DataInputStream in) throws IOException {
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
      watch.dataReceived(link);
      watch.messageReceived();
    } while (frame.size() < length);
    if (number == HEARTBEAT_REQUEST) {
      sendHeartbeat(link);
    }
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
    return length;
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
      for (Map.Entry<Long, byte[]> next = Map.entry(HEARTBEAT, EMPTY);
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

  /** Waits for the next frame or heartbeat to write; returns null if the link is closed. */
  private synchronized Map.Entry<Long, byte[]> awaitFrame(int link, Socket socket, long written)
      throws InterruptedException {
    while (sockets[link] == socket) {
      if (requestDue[link] || heartbeatDue[link]) {
        long number = requestDue[link] ? HEARTBEAT_REQUEST : HEARTBEAT;
        requestDue[link] = false;
        heartbeatDue[link] = false;
        return Map.entry(number, EMPTY);
      }
      Map.Entry<Long, byte[]> frame = unacknowledged.higherEntry(written);
      if (frame != null) {
        return frame;
      }
      wait();
    }
    return null;
  }

  private synchronized void sendHeartbeat(int link) {
    heartbeatDue[link] = true;
    notifyAll();
  }

  @Override
  public synchronized void requestHeartbeat() {
    Arrays.fill(requestDue, true);
    notifyAll();
  }

  @Override
  public void reconnect(int link) {
    replace(link, null);
  }

  @Override
  public void lost() {
    synchronized (delivery) {
      if (!watch.isLost()) {
        return; // A packet has arrived meanwhile.
      }
      if (onMember) {
        end();
      } else {
        setPresent(false);
      }
    }
  }

  /** Records whether the peer is in this node's view. Its next packet makes it present again. */
  private void setPresent(boolean value) {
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
    watch.close();
    setPresent(false);
    for (int link = 0; link < sockets.length; link++) {
      replace(link, null);
    }
    synchronized (this) {
      unacknowledged.clear();
    }
  }
}
