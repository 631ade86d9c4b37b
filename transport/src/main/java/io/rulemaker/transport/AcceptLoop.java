package io.rulemaker.transport;

import io.rulemaker.common.ThreadShortageException;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts the connections of a server socket. */
public final class AcceptLoop {
  private static final Logger LOG = LoggerFactory.getLogger(AcceptLoop.class);

  /**
   * The delay after a failed accept. It prevents a busy loop when the process is out of file
   * descriptors.
   */
  private static final long RETRY_DELAY_MS = 250;

  private AcceptLoop() {}

  public interface Acceptor {
    Socket accept() throws IOException;
  }

  /** Passes each connection to a handler on the calling thread, until the socket is closed. */
  public static void run(ServerSocket server, Consumer<Socket> handler) {
    run(server, server::accept, handler);
  }

  /**
   * Like {@link #run(ServerSocket, Consumer)}, but accepts connections through {@code acceptor}.
   */
  public static void run(ServerSocket server, Acceptor acceptor, Consumer<Socket> handler) {
    while (!server.isClosed()) {
      try {
        handle(acceptor.accept(), handler);
      } catch (IOException e) {
        if (!server.isClosed()) {
          LOG.warn(
              "Cannot accept a connection on port {}; retrying: {}",
              server.getLocalPort(),
              e.getMessage());
          LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_DELAY_MS));
        }
      }
    }
  }

  private static void handle(Socket socket, Consumer<Socket> handler) throws IOException {
    try {
      handler.accept(socket);
    } catch (ThreadShortageException e) {
      socket.close();
      throw new IOException(e.getMessage(), e);
    }
  }
}
