package io.rulemaker.node.channel;

import io.rulemaker.cib.Limit;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.transport.Envelope;
import io.rulemaker.transport.WireFormat;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ProtocolException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A client for the local cluster member's Unix socket. A frame is an {@link Envelope} in {@link
 * WireFormat} followed by a newline; the envelope number correlates a reply with its request. Not
 * thread-safe.
 */
public final class LiveClient implements AutoCloseable {
  public static final Path SOCKET = Path.of("/run/rulemaker/node.sock");

  /** The default reply timeout, long enough for a quorum of members to write a change to disk. */
  public static final long TIMEOUT_MS = 60_000;

  /** The maximum size of a command in bytes. */
  public static final int FRAME_LIMIT_BYTES = Limit.COMMAND.max();

  private static final int CHUNK_BYTES = 1 << 16;

  private final Path socket;
  private final SocketChannel channel;
  private final Selector selector;
  private final WireFormat wire = new WireFormat();
  private final FrameBuffer frames = new FrameBuffer(Limit.MESSAGE);
  private long lastRequestNumber;

  private LiveClient(Path socket, SocketChannel channel, Selector selector) {
    this.socket = socket;
    this.channel = channel;
    this.selector = selector;
  }

  /**
   * Connects to a node service. On failure, the exception has a one-line message suitable for the
   * user.
   */
  public static LiveClient connect(Path socket) throws IOException {
    SocketChannel channel = null;
    try {
      channel = SocketChannel.open(StandardProtocolFamily.UNIX);
      channel.connect(UnixDomainSocketAddress.of(socket));
      channel.configureBlocking(false);
      Selector selector = Selector.open();
      channel.register(selector, SelectionKey.OP_READ);
      return new LiveClient(socket, channel, selector);
    } catch (IOException | RuntimeException e) { // an overlong path throws a RuntimeException
      if (channel != null) {
        channel.close();
      }
      throw new IOException(unreachable(socket, e), e);
    }
  }

  private static String unreachable(Path socket, Exception cause) {
    String start = "cannot connect to the node service at '" + socket + "': ";
    String hint =
        socket.equals(SOCKET)
            ? "; is it running (systemctl status rulemaker)?"
            : "; is it running?";
    if (!Files.exists(socket)) {
      return start + "no such socket" + hint;
    }
    if (cause instanceof AccessDeniedException || !Files.isWritable(socket)) {
      return start + "permission denied; access requires root or membership in the socket's group";
    }
    return start + cause.getMessage() + hint;
  }

  /** Sends a command and waits up to {@link #TIMEOUT_MS} for the reply. */
  public Reply ask(Command command) throws IOException {
    return ask(command, TIMEOUT_MS);
  }

  /**
   * Sends a command and waits for the reply.
   *
   * @throws IOException if no reply was received, in which case the command may or may not have
   *     been executed; the message is a single line for the user
   */
  public Reply ask(Command command, long timeoutMs) throws IOException {
    long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    long number = ++lastRequestNumber;
    try {
      byte[] request = wire.write(new Envelope("client", number, command));
      Optional<String> violation = Limit.COMMAND.violation(request.length);
      if (violation.isPresent()) {
        return new Reply.Refused(Reply.Kind.INVALID, violation.get());
      }
      send(request, deadlineNanos);
      while (true) {
        Envelope envelope = wire.read(receive(deadlineNanos)).orElse(null);
        if (envelope != null
            && envelope.number() == number
            && envelope.message() instanceof Reply reply) {
          return reply;
        }
      }
    } catch (WireFormat.WireException | ProtocolException e) {
      throw failure("sent an invalid reply: " + e.getMessage(), e);
    }
  }

  private IOException failure(String problem, Exception cause) {
    return new IOException("node service at '" + socket + "' " + problem, cause);
  }

  private void send(byte[] frame, long deadlineNanos) throws IOException {
    ByteBuffer bytes = FrameBuffer.terminated(frame);
    while (bytes.hasRemaining()) {
      if (transfer(() -> channel.write(bytes)) == 0) {
        await(SelectionKey.OP_WRITE, deadlineNanos);
      }
    }
  }

  private byte[] receive(long deadlineNanos) throws IOException {
    ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
    byte[] frame;
    while ((frame = frames.next()) == null) {
      await(SelectionKey.OP_READ, deadlineNanos);
      if (transfer(() -> channel.read(chunk)) < 0) {
        throw disconnected(null);
      }
      frames.append(chunk.flip());
      chunk.clear();
    }
    return frame;
  }

  /** A read or write that returns the number of bytes transferred. */
  private interface Transfer {
    int run() throws IOException;
  }

  private int transfer(Transfer transfer) throws IOException {
    try {
      return transfer.run();
    } catch (IOException e) {
      throw disconnected(e);
    }
  }

  private IOException disconnected(IOException cause) {
    String hint = socket.equals(SOCKET) ? " (journalctl -u rulemaker)" : "";
    return failure("closed the connection; see its log" + hint, cause);
  }

  private void await(int operation, long deadlineNanos) throws IOException {
    channel.keyFor(selector).interestOps(operation);
    long leftMs = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
    if (leftMs <= 0 || selector.select(leftMs) == 0) {
      throw failure(
          "did not respond in time; the command may or may not have been executed",
          new InterruptedIOException());
    }
    selector.selectedKeys().clear();
  }

  @Override
  public void close() throws IOException {
    selector.close();
    channel.close();
  }
}
