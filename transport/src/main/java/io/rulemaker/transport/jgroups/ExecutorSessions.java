package io.rulemaker.transport.jgroups;

import io.rulemaker.cib.value.FormatVersion;
import io.rulemaker.common.DaemonThread;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.Socket;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The sessions of a member with its executors, or of an executor with the members. Executors are
 * not part of the JGroups group, whose protocols trust every participant. A session carries nothing
 * about other nodes, and its peer is the node that TLS has authenticated.
 *
 * <p>The executor begins each connection with a request for a session. Only the member ends a
 * session after a timeout, so an executor that misses a paused member does not appear lost to it.
 */
final class ExecutorSessions {
  private static final FormatVersion FORMAT = new FormatVersion("executor session", 1);
  private static final String ADDRESSES = "[\\w.:%\\[\\]-]{1,300}(,[\\w.:%\\[\\]-]{1,300}){0,7}";
  private static final long LEAVE_TIMEOUT_MS = 1_000;

  // The answers to a request for a session.
  private static final int REJECTED = 0;
  private static final int ACCEPTED = 1;
  private static final int DUPLICATE = 2;

  private final Map<String, ExecutorSession> sessions = new ConcurrentSkipListMap<>();
  private final ExecutorSession.Owner owner;
  private final FailureDetector detector;
  private final boolean onMember;
  private volatile boolean closed;

  ExecutorSessions(ExecutorSession.Owner owner, FailureDetector detector, boolean onMember) {
    this.owner = owner;
    this.detector = detector;
    this.onMember = onMember;
  }

  /**
   * Requests a session on a new connection of this executor, and serves it until it closes.
   *
   * @param own the addresses of this executor, and {@code theirs} those of the member, for each
   *     link that both have
   * @throws IOException if the member does not answer the request
   */
  void connect(String member, int link, Socket socket, List<String> own, List<String> theirs)
      throws IOException {
    ExecutorSession session = sessionWith(member, theirs);
    DataOutputStream out = new DataOutputStream(socket.getOutputStream());
    out.writeByte(FORMAT.number());
    out.writeLong(session.id);
    out.writeBoolean(session.isEstablished());
    out.writeByte(link);
    out.writeUTF(String.join(",", own));
    int answer = new DataInputStream(socket.getInputStream()).readByte();
    if (answer == DUPLICATE) {
      owner.refusedAsDuplicate();
    }
    if (answer == ACCEPTED && !closed) {
      session.serve(link, socket);
    } else {
      session.end();
    }
  }

  private synchronized ExecutorSession sessionWith(String member, List<String> addresses) {
    ExecutorSession known = sessions.get(member);
    return known != null && !known.hasEnded() && known.linkCount() == addresses.size()
        ? known
        : replace(member, new SecureRandom().nextLong(), addresses);
  }

  /** Answers the request on a new connection from an executor, and serves it on another thread. */
  void accept(String executor, Socket socket) throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    FORMAT.check(in.readByte());
    long id = in.readLong();
    boolean resumes = in.readBoolean();
    int link = in.readUnsignedByte();
    String text = in.readUTF();
    List<String> addresses = List.of(text.split(","));
    if (!text.matches(ADDRESSES) || link >= addresses.size()) {
      throw new ProtocolException("invalid session request");
    }
    String host = socket.getInetAddress().getHostAddress();
    String origin = host + " " + text;
    ExecutorSession known = sessions.get(executor);
    boolean rival =
        known != null && known.id != id && known.isPresent() && !known.origins.contains(origin);
    ExecutorSession session = rival ? null : admit(executor, id, addresses, resumes);
    if (session == null) {
      boolean duplicate = rival && known.watch.outlives(host);
      if (duplicate) {
        owner.refusedDuplicate(executor, host);
      }
      socket.getOutputStream().write(duplicate ? DUPLICATE : REJECTED);
      socket.close();
    } else {
      if (session.origins.size() < addresses.size()) {
        session.origins.add(origin);
      }
      socket.getOutputStream().write(ACCEPTED);
      DaemonThread.beginOrFail(() -> session.serve(link, socket), "session-reader");
    }
  }

  /** Returns the requested session; null if it has ended, so that frames may have been lost. */
  private synchronized ExecutorSession admit(
      String peer, long id, List<String> addresses, boolean resumes) {
    ExecutorSession known = sessions.get(peer);
    if (known != null && known.id == id && known.linkCount() == addresses.size()) {
      return known.hasEnded() ? null : known;
    }
    return resumes || closed ? null : replace(peer, id, addresses);
  }

  /** Ends the peer's previous session first, so that a restart is seen as a leave and a join. */
  private ExecutorSession replace(String peer, long id, List<String> addresses) {
    end(peer);
    ExecutorSession session = new ExecutorSession(peer, id, addresses, owner, detector, onMember);
    sessions.put(peer, session);
    return session;
  }

  /** Ends the session with a peer, if there is one. */
  void end(String peer) {
    ExecutorSession session = sessions.get(peer);
    if (session != null) {
      session.end();
    }
  }

  /** Returns the names of the present peers, sorted. */
  List<String> present() {
    return sessions.values().stream()
        .filter(ExecutorSession::isPresent)
        .map(it -> it.peer)
        .toList();
  }

  /** Returns whether a peer is present, but has no connection. */
  boolean isInterrupted(String peer) {
    ExecutorSession session = sessions.get(peer);
    return session != null && session.isPresent() && !session.isConnected();
  }

  /** Queues a frame for a peer, or drops it if the peer is absent. */
  void send(String peer, byte[] frame) {
    ExecutorSession session = sessions.get(peer);
    if (session != null) {
      session.send(frame);
    }
  }

  /** Briefly waits until the peers have received all frames, and ends the sessions. */
  void close() {
    closed = true;
    sessions.values().forEach(ExecutorSession::leave);
    long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LEAVE_TIMEOUT_MS);
    while (sessions.values().stream().anyMatch(ExecutorSession::isConnected)
        && System.nanoTime() - deadlineNs < 0) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
    }
    sessions.values().forEach(ExecutorSession::end);
  }
}
