package io.rulemaker.node.channel;

import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A client connection of {@link LocalServer}; confined to the server thread. A client has at most
 * one outstanding request: the next one is not read until the previous reply has been written
 * completely.
 */
final class ClientConnection {
  private static final Logger LOG = LoggerFactory.getLogger(ClientConnection.class);

  /** The idle timeout for a client that has started sending a frame or has a reply to read. */
  private static final long IDLE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(20);

  /** The total time allowed for sending one frame or reading one reply. */
  private static final long TRANSFER_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(120);

  private static final int CHUNK_BYTES = 1 << 16;

  private final String user;
  private final SocketChannel channel;
  private final SelectionKey key;
  private final BiConsumer<ClientConnection, byte[]> requestHandler;
  private final BooleanSupplier hasBufferCapacity;
  private final FrameBuffer incoming = new FrameBuffer();
  private ByteBuffer reply;
  private boolean awaitingReply;
  private boolean closeAfterReply;
  private long lastProgressNanos = System.nanoTime();

  /** The time at which the transfer of the current request or reply started. */
  private long pendingSinceNanos;

  /**
   * Creates a connection.
   *
   * @param user the system user that the client runs as
   * @param requestHandler receives each frame, and must call {@link #send} or {@link #reject}
   * @param hasBufferCapacity whether the data buffered for all clients is within the limit
   */
  ClientConnection(
      String user,
      SelectionKey key,
      BiConsumer<ClientConnection, byte[]> requestHandler,
      BooleanSupplier hasBufferCapacity) {
    this.user = user;
    this.channel = (SocketChannel) key.channel();
    this.key = key;
    this.requestHandler = requestHandler;
    this.hasBufferCapacity = hasBufferCapacity;
  }

  String user() {
    return user;
  }

  void onReady() {
    try {
      if (key.isValid() && key.isReadable()) {
        read();
      }
      if (key.isValid() && key.isWritable()) {
        write();
      }
    } catch (ProtocolException e) {
      close(e.getMessage());
    } catch (IOException e) {
      LOG.debug("Lost the local connection of user '{}': {}", user, e.getMessage());
      close(null);
    }
  }

  private void read() throws IOException {
    ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
    int count = channel.read(chunk);
    if (count < 0) {
      close(null);
      return;
    }
    lastProgressNanos = System.nanoTime();
    pendingSinceNanos = incoming.bufferedBytes() == 0 ? lastProgressNanos : pendingSinceNanos;
    incoming.append(chunk.flip());
    if (hasBufferCapacity.getAsBoolean()) {
      nextRequest();
    } else {
      close("the total size of buffered client requests exceeded the limit");
    }
  }

  private void nextRequest() {
    byte[] frame = incoming.next();
    awaitingReply = frame != null;
    key.interestOps(awaitingReply ? 0 : SelectionKey.OP_READ);
    if (awaitingReply) {
      requestHandler.accept(this, frame);
    }
  }

  void send(byte[] frame) {
    if (!key.isValid()) {
      return; // the client disconnected before the reply was ready
    }
    reply = FrameBuffer.terminated(frame);
    lastProgressNanos = System.nanoTime();
    pendingSinceNanos = lastProgressNanos;
    try {
      write();
    } catch (IOException e) {
      LOG.debug(
          "Cannot send a reply to local user '{}'; closing the connection: {}",
          user,
          e.getMessage());
      close(null);
    }
  }

  /** Sends the reply to the current request and closes the connection. */
  void reject(byte[] frame) {
    closeAfterReply = true;
    send(frame);
  }

  private void write() throws IOException {
    if (channel.write(reply) > 0) {
      lastProgressNanos = System.nanoTime();
    }
    if (reply.hasRemaining()) {
      key.interestOps(SelectionKey.OP_WRITE);
      return;
    }
    reply = null;
    pendingSinceNanos = System.nanoTime(); // Restart the transfer timeout for the next request.
    if (closeAfterReply) {
      close("the client sent an invalid request");
    } else {
      nextRequest();
    }
  }

  long bufferedBytes() {
    return incoming.bufferedBytes();
  }

  /** Closes the connection if the client has stalled while sending a frame or reading a reply. */
  void closeIfStalled(long nowNanos) {
    boolean transferring = reply != null || (!awaitingReply && incoming.bufferedBytes() > 0);
    if (transferring
        && (nowNanos - lastProgressNanos > IDLE_TIMEOUT_NANOS
            || nowNanos - pendingSinceNanos > TRANSFER_TIMEOUT_NANOS)) {
      close("the client took too long to send a request or read a reply");
    }
  }

  private void close(String reason) {
    if (reason != null) {
      LOG.warn("Closed the local connection of user '{}': {}", user, reason);
    }
    key.cancel();
    try {
      channel.close();
    } catch (IOException e) {
      LOG.debug("Cannot close the local connection of user '{}': {}", user, e.getMessage());
    }
  }
}
