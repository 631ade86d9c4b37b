package io.rulemaker.node.channel;

import io.rulemaker.cib.Limit;
import io.rulemaker.common.DaemonThread;
import io.rulemaker.common.ThreadShortageException;
import io.rulemaker.common.thread.ThreadPriority;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.transport.Envelope;
import io.rulemaker.transport.HandshakeLimiter;
import io.rulemaker.transport.WireFormat;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node service's local socket server, accessible to root and one group. Each client has a
 * thread, which answers one command at a time. It disconnects clients that send invalid frames
 * (after an error reply) or stall, and rejects new connections above the connection limit.
 */
public final class LocalServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LocalServer.class);

  /** The time allowed for sending one frame or reading one reply. */
  private static final long TRANSFER_TIMEOUT_MS = 120_000;

  private static final long CLOSE_TIMEOUT_MS = 1_000;
  private static final int CHUNK_BYTES = 1 << 16;

  private final Path path;
  private final MemberAccess members;
  private final String node;
  private final WireFormat wire = new WireFormat();
  private final ServerSocketChannel server;
  private final Set<Client> clients = ConcurrentHashMap.newKeySet();

  /** The memory for root's requests, and for those of all other users; one permit is one byte. */
  private final Semaphore rootMemory = new Semaphore(LiveClient.FRAME_LIMIT_BYTES);

  private final Semaphore userMemory = new Semaphore(LiveClient.FRAME_LIMIT_BYTES);

  /** Opens the socket for root and the given group, which may be null. */
  public LocalServer(Path path, String group, String node, MemberAccess members)
      throws IOException {
    this.path = path;
    this.node = node;
    this.members = members;
    this.server = LocalSockets.listen(path, group);
  }

  public void start() {
    // The threads of the clients inherit this priority.
    ThreadPriority.computeThread(this::listen, "local-socket").vital().start();
  }

  private void listen() {
    while (server.isOpen()) {
      try {
        admit(server.accept());
      } catch (IOException e) {
        if (server.isOpen()) {
          LOG.error("Cannot accept a connection on local socket '{}': {}", path, e.getMessage());
          LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
        }
      }
    }
  }

  private void admit(SocketChannel channel) throws IOException {
    try {
      String account = LocalSockets.peerAccount(channel);
      if (LocalSockets.canAcceptClient(
          account, clients.stream().map(each -> each.account).toList())) {
        new Client(account, channel).start();
        return;
      }
      LOG.warn(
          "Rejected a local connection from user '{}': too many concurrent connections", account);
    } catch (IOException | RuntimeException e) {
      LOG.error("Cannot serve a client of local socket '{}': {}", path, e.toString());
    }
    channel.close();
  }

  private final class Client {
    private final String account;

    /** The name of the account, once it has been looked up. */
    private volatile String user;

    private final SocketChannel channel;
    private final Semaphore memory;
    private final FrameBuffer frames = new FrameBuffer(Limit.COMMAND);
    private final DaemonThread thread = new DaemonThread(this::serve, "local-client");

    /** The reply to the current command; empty if the server is closing. */
    private final BlockingQueue<Optional<Reply>> replies = new LinkedBlockingQueue<>();

    private int reservedBytes;
    private Future<?> deadline;

    Client(String account, SocketChannel channel) {
      this.account = account;
      this.user = account;
      this.channel = channel;
      this.memory = account.equals(LocalSockets.ROOT) ? rootMemory : userMemory;
    }

    void start() {
      clients.add(this);
      try {
        thread.start();
      } catch (ThreadShortageException e) {
        clients.remove(this);
        throw e;
      }
    }

    private void serve() {
      try {
        user = LocalSockets.peerUser(channel, account);
        MemberClient member = members.forUser(user);
        while (server.isOpen()) {
          Envelope request = receive();
          send(request.number(), execute(member, (Command) request.message()));
        }
      } catch (ProtocolException e) {
        LOG.warn("Closed the local connection of user '{}': {}", user, e.getMessage());
      } catch (IOException | InterruptedException e) {
        LOG.debug("Lost the local connection of user '{}': {}", user, e.toString());
      } catch (RuntimeException | StackOverflowError e) {
        LOG.error("Internal error while serving local user '{}'; closing the connection", user, e);
      } finally {
        clearDeadline();
        memory.release(reservedBytes);
        clients.remove(this);
        disconnect();
      }
    }

    private Reply execute(MemberClient member, Command command)
        throws EOFException, InterruptedException {
      try {
        member.ask(command, reply -> replies.add(Optional.of(reply)));
      } catch (RuntimeException e) {
        LOG.error(
            "Internal error while dispatching a {} command of user '{}'; rejecting the command",
            command.getClass().getSimpleName(),
            user,
            e);
        return new Reply.Refused(
            Reply.Kind.INVALID, "internal error, nothing was changed; see the log");
      }
      return replies.take().orElseThrow(EOFException::new);
    }

    /** Returns the next command. Answers anything else with an error, and throws. */
    private Envelope receive() throws IOException {
      try {
        Envelope request = wire.readRequest(readFrame());
        int buffered = Math.toIntExact(frames.bufferedBytes());
        memory.release(reservedBytes - buffered);
        reservedBytes = buffered;
        if (request.message() instanceof Command) {
          return request;
        }
        throw reject(
            request.number(), "unexpected message type; the client may be a different version");
      } catch (WireFormat.WireException e) {
        throw reject(e.number(), e.getMessage());
      }
    }

    private ProtocolException reject(long number, String reason) throws IOException {
      send(number, new Reply.Refused(Reply.Kind.INVALID, reason));
      return new ProtocolException("the client sent an invalid request");
    }

    private byte[] readFrame() throws IOException {
      ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
      byte[] frame;
      while ((frame = frames.next()) == null) {
        if (frames.bufferedBytes() > 0) {
          setDeadline();
        }
        int count = channel.read(chunk.clear());
        if (count < 0) {
          throw new EOFException();
        } else if (!memory.tryAcquire(count)) {
          throw new ProtocolException("the total size of buffered requests exceeded the limit");
        }
        reservedBytes += count;
        frames.append(chunk.flip());
      }
      clearDeadline();
      return frame;
    }

    private void send(long number, Reply reply) throws IOException {
      ByteBuffer bytes = FrameBuffer.terminated(wire.write(new Envelope(node, number, reply)));
      setDeadline();
      while (bytes.hasRemaining()) {
        // The JDK would keep a native buffer of the size of the whole reply for this thread.
        ByteBuffer chunk = bytes.slice(bytes.position(), Math.min(bytes.remaining(), CHUNK_BYTES));
        bytes.position(bytes.position() + channel.write(chunk));
      }
      clearDeadline();
    }

    private void setDeadline() {
      if (deadline == null) {
        deadline = HandshakeLimiter.after(TRANSFER_TIMEOUT_MS, this::expire);
      }
    }

    private void clearDeadline() {
      if (deadline != null) {
        deadline.cancel(false);
        deadline = null;
      }
    }

    private void expire() {
      LOG.warn("Closed the local connection of user '{}': a request or reply took too long", user);
      disconnect();
    }

    private void disconnect() {
      try {
        channel.close();
      } catch (IOException e) {
        LOG.debug("Cannot close the local connection of user '{}': {}", user, e.getMessage());
      }
    }

    /** Makes the thread exit once it has sent the reply that it already has. */
    private void finish() {
      replies.add(Optional.empty());
      try {
        channel.shutdownInput();
      } catch (IOException e) {
        disconnect();
      }
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    clients.forEach(Client::finish);
    long untilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(CLOSE_TIMEOUT_MS);
    for (Client client : clients) {
      client.thread.await(Math.max(1, TimeUnit.NANOSECONDS.toMillis(untilNs - System.nanoTime())));
      client.disconnect();
    }
    Files.deleteIfExists(path);
  }
}
