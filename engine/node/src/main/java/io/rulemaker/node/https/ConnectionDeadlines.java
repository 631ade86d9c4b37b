package io.rulemaker.node.https;

import io.rulemaker.transport.HandshakeLimiter;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SocketChannel;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes connections that take too long. Jetty's idle timeout restarts with every byte, so it does
 * not stop a client that sends or reads slowly. Every open connection has exactly one deadline.
 */
final class ConnectionDeadlines extends Handler.Wrapper implements SelectorManager.AcceptListener {
  private static final Logger LOG = LoggerFactory.getLogger(ConnectionDeadlines.class);

  /**
   * The time limits of a connection.
   *
   * @param handshakeMs the limit for the TLS handshake and the headers of the first request
   * @param responseMs the limit from the headers of a request to the end of its response; must
   *     exceed the timeout for the member's reply
   * @param nextRequestMs the limit from the end of a response to the end of the next request's
   *     headers
   */
  record Timeouts(long handshakeMs, long responseMs, long nextRequestMs) {
    static final Timeouts DEFAULT = new Timeouts(10_000, 90_000, 30_000);
  }

  private final Timeouts timeouts;
  private final HandshakeLimiter handshakes;

  /** For each open connection, the action that cancels its deadline. */
  private final Map<SelectableChannel, Runnable> cancellations = new ConcurrentHashMap<>();

  ConnectionDeadlines(Handler next, Set<InetAddress> members, Timeouts timeouts) {
    super(next);
    this.timeouts = timeouts;
    this.handshakes = new HandshakeLimiter(members, timeouts.handshakeMs());
  }

  @Override
  public void onAccepting(SelectableChannel channel) {
    InetAddress client = ((SocketChannel) channel).socket().getInetAddress();
    cancellations.put(channel, handshakes.acquire(client, () -> abort(channel))::close);
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    EndPoint tls = request.getConnectionMetaData().getConnection().getEndPoint();
    SelectableChannel channel =
        (SelectableChannel) ((EndPoint.Wrapper) tls).unwrap().getTransport();
    setDeadline(channel, timeouts.responseMs());
    Request.addCompletionListener(
        request, failure -> setDeadline(channel, timeouts.nextRequestMs()));
    return super.handle(request, response, callback);
  }

  @Override
  public void onAcceptFailed(SelectableChannel channel, Throwable cause) {
    onClosed(channel);
  }

  @Override
  public void onClosed(SelectableChannel channel) {
    Runnable cancellation = cancellations.remove(channel);
    if (cancellation != null) {
      cancellation.run();
    }
  }

  private void setDeadline(SelectableChannel channel, long delayMs) {
    Future<?> timer = HandshakeLimiter.after(delayMs, () -> abort(channel));
    Runnable previous = cancellations.replace(channel, () -> timer.cancel(false));
    if (previous == null) {
      timer.cancel(false); // The connection is already closed.
    } else {
      previous.run();
    }
  }

  /**
   * Shuts the socket down rather than closing it, so that Jetty notices and cleans up. The output
   * is shut down first, because Jetty would otherwise send TLS alerts when the input ends.
   */
  private static void abort(SelectableChannel channel) {
    try {
      ((SocketChannel) channel).shutdownOutput().shutdownInput();
    } catch (IOException e) {
      LOG.debug("Cannot abort an HTTPS connection that is already closed: {}", e.toString());
    }
  }
}
