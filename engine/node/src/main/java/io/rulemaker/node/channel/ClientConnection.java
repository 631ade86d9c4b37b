package io.rulemaker.node.channel;

import java.io.IOException;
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
  private final BiConsumer<ClientConnection, byte[]> questions;
  private final BooleanSupplier hasBufferCapacity;
  private final FrameBuffer incoming = new FrameBuffer(LiveClient.FRAME_LIMIT_BYTES);
  private ByteBuffer answer;
  private boolean waiting;
  private boolean last;
  private long lastProgressNanos = System.nanoTime();

  /**
   * The time since which the client has had a frame to finish or a reply to read; meaningless when
   * it has neither.
   */
  private long pendingSinceNanos;

  /**
   * Creates a connection.
   *
   * @param user the system user that the client runs as
   * @param questions receives complete frames; each is answered with {@link #send} or {@link
   *     #refuse}
   * @param hasBufferCapacity whether the data buffered for the server's clients is within the limit
   */
  ClientConnection(
      String user,
      SocketChannel channel,
      SelectionKey key,
      BiConsumer<ClientConnection, byte[]> questions,
      BooleanSupplier hasBufferCapacity) {
    this.user = user;
    this.channel = channel;
    this.key = key;
    this.questions = questions;
    this.hasBufferCapacity = hasBufferCapacity;
  }

  /** Returns the system user that the client runs as. */
  String user() {
    return user;
  }

  /** Performs any reads and writes that are possible without blocking. */
  void ready() {
    try {
      if (key.isValid() && key.isReadable()) {
        read();
      }
      if (key.isValid() && key.isWritable()) {
        write();
      }
    } catch (IOException e) {
      LOG.debug("Local client connection failed: {}", e.getMessage());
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
    try {
      incoming.take(chunk.flip());
    } catch (FrameBuffer.FrameTooLongException e) {
      close(e.getMessage());
      return;
    }
    if (hasBufferCapacity.getAsBoolean()) {
      nextRequest();
    } else {
      close("the total size of buffered client requests exceeded the limit");
    }
  }

  private void nextRequest() {
    byte[] frame = incoming.next();
    waiting = frame != null;
    key.interestOps(waiting ? 0 : SelectionKey.OP_READ);
    if (waiting) {
      questions.accept(this, frame);
    }
  }

  /** Sends the reply to the current request. */
  void send(byte[] frame) {
    if (!key.isValid()) {
      return; // the client disconnected before the reply was ready
    }
    answer = ByteBuffer.allocate(frame.length + 1).put(frame).put((byte) '\n').flip();
    lastProgressNanos = System.nanoTime();
    pendingSinceNanos = lastProgressNanos;
    try {
      write();
    } catch (IOException e) {
      LOG.debug("Failed to send a reply to a local client: {}", e.getMessage());
      close(null);
    }
  }

  /** Sends the reply to the current request and closes the connection. */
  void refuse(byte[] frame) {
    last = true;
    send(frame);
  }

  private void write() throws IOException {
    if (channel.write(answer) > 0) {
      lastProgressNanos = System.nanoTime();
    }
    if (answer.hasRemaining()) {
      key.interestOps(SelectionKey.OP_WRITE);
      return;
    }
    answer = null;
    pendingSinceNanos = System.nanoTime(); // restarts the timeout for any partially received frame
    if (last) {
      close("it sent an invalid request");
    } else {
      nextRequest();
    }
  }

  /** Returns the number of received bytes buffered for this client. */
  long bufferedBytes() {
    return incoming.bufferedBytes();
  }

  /**
   * Closes the connection if the client has stalled while sending a frame or reading a reply. A
   * client that is waiting for a reply is not affected.
   */
  void closeIfStalled(long nowNanos) {
    boolean owes = answer != null || (!waiting && incoming.bufferedBytes() > 0);
    if (owes
        && (nowNanos - lastProgressNanos > IDLE_TIMEOUT_NANOS
            || nowNanos - pendingSinceNanos > TRANSFER_TIMEOUT_NANOS)) {
      close("it was idle or too slow");
    }
  }

  private void close(String why) {
    if (why != null) {
      LOG.warn("Closed the connection of a local client: {}", why);
    }
    key.cancel();
    try {
      channel.close();
    } catch (IOException e) {
      LOG.debug("Failed to close a local client connection: {}", e.getMessage());
    }
  }
}
