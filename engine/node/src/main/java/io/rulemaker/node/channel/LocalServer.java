package io.rulemaker.node.channel;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.host.ThreadPriority;
import io.rulemaker.transport.Envelope;
import io.rulemaker.transport.WireFormat;
import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node service's local socket server, accessible to root and one group. It receives commands
 * and sends replies. A single thread serves all clients with non-blocking I/O. It disconnects
 * clients that send invalid frames (after an error reply) or do not read their replies, and rejects
 * new connections above the connection limit.
 */
public final class LocalServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LocalServer.class);

  private static final long CHECK_INTERVAL_MS = 1_000;

  /**
   * The maximum number of buffered request bytes for root. All other users share a second limit of
   * the same size.
   */
  private static final long MAX_BUFFERED_BYTES = LiveClient.FRAME_LIMIT_BYTES;

  private final Path path;
  private final MemberAccess members;
  private final String node;
  private final WireFormat wire = new WireFormat();
  private final Selector selector;
  private final ServerSocketChannel server;
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final DaemonThread thread;
  private volatile boolean closed;

  /** Opens the socket for root and the given group, which may be null. */
  public LocalServer(Path path, String group, String node, MemberAccess members)
      throws IOException {
    this.path = path;
    this.node = node;
    this.members = members;
    this.server = LocalSockets.listen(path, group);
    server.configureBlocking(false);
    this.selector = Selector.open();
    server.register(selector, SelectionKey.OP_ACCEPT);
    this.thread = ThreadPriority.computeThread(this::serve, "local-socket");
  }

  public void start() {
    thread.start();
  }

  private void serve() {
    while (!closed) {
      try {
        selector.select(CHECK_INTERVAL_MS);
        Runnable task;
        while ((task = tasks.poll()) != null) {
          task.run();
        }
        List<SelectionKey> ready = List.copyOf(selector.selectedKeys());
        selector.selectedKeys().clear();
        for (SelectionKey key : ready) {
          serve(key);
        }
        clients().forEach(client -> client.closeIfStalled(System.nanoTime()));
      } catch (IOException e) {
        LOG.error(
            "I/O error on local socket '{}': {}; continuing to serve clients",
            path,
            e.getMessage());
      } catch (RuntimeException | StackOverflowError e) { // keep serving the other clients
        LOG.error("Internal error on local socket '{}'; continuing to serve clients", path, e);
      }
    }
  }

  private void serve(SelectionKey key) throws IOException {
    try {
      if (key.isValid() && key.isAcceptable()) {
        accept();
      } else if (key.attachment() instanceof ClientConnection client) {
        client.onReady();
      }
    } catch (RuntimeException | StackOverflowError e) {
      LOG.error("Internal error while serving a local client; closing its connection", e);
      if (key.channel() != server) {
        key.channel().close();
      }
    }
  }

  private void accept() throws IOException {
    SocketChannel channel = server.accept();
    if (channel == null) {
      return;
    }
    try {
      String user = LocalSockets.peerUser(channel);
      if (!LocalSockets.canAcceptClient(
          user, clients().stream().map(ClientConnection::user).toList())) {
        LOG.warn(
            "Rejected a local connection from user '{}': too many concurrent connections", user);
        channel.close();
        return;
      }
      channel.configureBlocking(false);
      SelectionKey key = channel.register(selector, SelectionKey.OP_READ);
      MemberClient member = members.forUser(user);
      key.attach(
          new ClientConnection(
              user,
              key,
              (client, frame) -> handle(client, frame, member),
              () -> hasBufferCapacity(user)));
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw new IOException("cannot serve a local client: " + e.getMessage(), e);
    }
  }

  private List<ClientConnection> clients() {
    List<ClientConnection> clients = new ArrayList<>();
    for (SelectionKey key : selector.keys()) {
      if (key.isValid() && key.attachment() instanceof ClientConnection client) {
        clients.add(client);
      }
    }
    return clients;
  }

  private void handle(ClientConnection client, byte[] frame, MemberClient member) {
    Envelope envelope;
    try {
      envelope = wire.readRequest(frame);
    } catch (WireFormat.WireException e) {
      client.reject(bytes(e.number(), invalid(e.getMessage())));
      return;
    }
    long number = envelope.number();
    if (!(envelope.message() instanceof Command command)) {
      client.reject(
          bytes(number, invalid("unexpected message type; the client may be a different version")));
      return;
    }
    try {
      member.ask(command, reply -> respond(client, number, reply));
    } catch (RuntimeException e) {
      LOG.error(
          "Internal error while dispatching a {} command of user '{}'; rejecting the command",
          command.getClass().getSimpleName(),
          client.user(),
          e);
      respond(client, number, invalid("internal error, nothing was changed; see the log"));
    }
  }

  private void respond(ClientConnection client, long number, Reply reply) {
    byte[] bytes = bytes(number, reply);
    tasks.add(() -> client.send(bytes));
    selector.wakeup();
  }

  private boolean hasBufferCapacity(String user) {
    long totalBytes = 0;
    for (ClientConnection client : clients()) {
      if (client.user().equals(LocalSockets.ROOT) == user.equals(LocalSockets.ROOT)) {
        totalBytes += client.bufferedBytes();
      }
    }
    return totalBytes <= MAX_BUFFERED_BYTES;
  }

  private static Reply invalid(String text) {
    return new Reply.Refused(Reply.Kind.INVALID, text);
  }

  private byte[] bytes(long number, Reply reply) {
    return wire.write(new Envelope(node, number, reply));
  }

  @Override
  public void close() throws IOException {
    closed = true;
    selector.wakeup();
    thread.await(TimeUnit.SECONDS.toMillis(5));
    for (SelectionKey key : selector.keys()) {
      key.channel().close();
    }
    selector.close();
    Files.deleteIfExists(path);
  }
}
