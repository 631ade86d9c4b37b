package io.rulemaker.node.https;

import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.common.DaemonThread;
import io.rulemaker.common.HostPort;
import io.rulemaker.controller.port.QueueStatistics;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.node.channel.MemberAccess;
import io.rulemaker.node.integration.MessageInbox;
import io.rulemaker.node.tools.CommandParser;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the HTTPS server of a node on Jetty. Problems such as a missing certificate or address are
 * logged and retried; they never stop the node.
 */
public final class HttpsService implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HttpsService.class);

  private static final int MAX_THREADS = 256;
  private static final int THREAD_IDLE_MS = 10_000;
  private static final int THREAD_STOP_MS = 400;
  static final int MAX_CONNECTIONS = 1_024;
  private static final int MAX_HEADER_BYTES = 32 * 1_024;
  private static final long RELOAD_INTERVAL_MS = 5_000;
  private static final long RETRY_INTERVAL_MS = 5_000;

  private final HttpsSettings settings;
  private final Supplier<ConsoleSettings> console;
  private final String node;
  private final MemberAccess member;
  private final Analyzer analyzer;
  private final TaskTimer timers;
  private final Set<InetAddress> members;
  private final Supplier<List<QueueStatistics>> queues;
  private final MessageInbox inbox;
  private final CommandParser commands;

  private volatile Server server;
  private TaskTimer.Timer next;
  private String lastFailure = "";
  private boolean closed;
  private Preparation preparation = () -> {};

  /** A step that precedes each attempt to start the server. */
  interface Preparation {
    void run() throws IOException;
  }

  /**
   * Creates the service without starting it. Part of the handshake capacity is reserved for the
   * hosts in {@code members}.
   */
  public HttpsService(
      HttpsSettings settings,
      Supplier<ConsoleSettings> console,
      String node,
      MemberAccess member,
      Analyzer analyzer,
      TaskTimer timers,
      Set<InetAddress> members,
      Supplier<List<QueueStatistics>> queues,
      MessageInbox inbox,
      CommandParser commands) {
    this.settings = settings;
    this.console = console;
    this.node = node;
    this.member = member;
    this.analyzer = analyzer;
    this.timers = timers;
    this.members = members;
    this.queues = queues;
    this.inbox = inbox;
    this.commands = commands;
  }

  /** Returns whether the server accepts connections. Does not wait for a start in progress. */
  boolean isListening() {
    Server current = server;
    return current != null && current.isStarted();
  }

  /** Starts the server, retrying periodically if it cannot start now. */
  synchronized void start(Preparation beforeEachAttempt) {
    preparation = beforeEachAttempt;
    start(ConnectionDeadlines.Timeouts.DEFAULT, new LoginRateLimiter(System::nanoTime));
  }

  synchronized void start(ConnectionDeadlines.Timeouts timeouts, LoginRateLimiter logins) {
    if (closed) {
      return;
    }
    try {
      preparation.run();
      ServerTls tls = new ServerTls(settings.certificate());
      server = createServer(tls, timeouts, logins);
      server.start();
      LOG.info("Listening for HTTPS requests on {}", settings.listen());
      reloadPeriodically(tls);
    } catch (Exception e) {
      LifeCycle.stop(server);
      String failure = e.getMessage() + (e.getCause() == null ? "" : " (" + e.getCause() + ")");
      if (!failure.equals(lastFailure)) {
        LOG.error("Cannot start the HTTPS server: {}; retrying", failure);
        lastFailure = failure;
      }
      next = timers.after(RETRY_INTERVAL_MS, () -> start(timeouts, logins));
    }
  }

  private synchronized void reloadPeriodically(ServerTls tls) {
    if (!closed) {
      tls.reloadIfChanged();
      next = timers.after(RELOAD_INTERVAL_MS, () -> reloadPeriodically(tls));
    }
  }

  private Server createServer(
      ServerTls tls, ConnectionDeadlines.Timeouts timeouts, LoginRateLimiter logins)
      throws IOException {
    QueuedThreadPool threads =
        new QueuedThreadPool(MAX_THREADS, 1, THREAD_IDLE_MS) {
          /** Jetty rejects one task if its thread cannot start, but not if that is an error. */
          @Override
          public Thread newThread(Runnable task) {
            return new DaemonThread(task, "https");
          }
        };
    threads.setName("https");

    threads.setStopTimeout(THREAD_STOP_MS);
    // Connections never share a buffer. After a malformed request, Jetty 12.1.16 can leave that
    // client's bytes in a pooled buffer, where they become the start of another client's request.
    Server jetty =
        new Server(
            threads,
            new ScheduledExecutorScheduler("https-timer", true),
            ByteBufferPool.NON_POOLING);

    Sessions sessions = new Sessions(System::nanoTime);
    Router router = new Router(new Authentication(console, sessions, logins));
    sessions.addRoutes(router);
    StateCache cache = new StateCache(member.forUser(null), analyzer);
    new HttpsApi(node, member, analyzer, cache, tls::expiresAtMs, queues, inbox, commands)
        .addRoutes(router);

    ConnectionDeadlines deadlines = new ConnectionDeadlines(router, members, timeouts);
    jetty.setHandler(deadlines);
    jetty.setErrorHandler(Router::writeError);

    HttpConfiguration http = new HttpConfiguration();
    http.setSendServerVersion(false);
    http.setRequestHeaderSize(MAX_HEADER_BYTES);
    // Without a pool, direct buffers would accumulate until a garbage collection.
    http.setUseInputDirectByteBuffers(false);
    http.setUseOutputDirectByteBuffers(false);
    // Health checks connect by address, so the Host header need not match the certificate.
    http.addCustomizer(new SecureRequestCustomizer(/* sniHostCheck= */ false));
    for (String address : settings.listen()) {
      HttpConnectionFactory connections = new HttpConnectionFactory(http);

      SslConnectionFactory ssl = new SslConnectionFactory(tls.factory(), connections.getProtocol());
      ServerConnector connector = new ServerConnector(jetty, 1, 1, ssl, connections);
      HostPort listen = HostPort.parse(address);
      connector.setHost(InetAddress.getByName(listen.host()).getHostAddress());
      connector.setPort(listen.port());
      connector.setAcceptQueueSize(MAX_CONNECTIONS);
      connector.addEventListener(deadlines);
      jetty.addConnector(connector);
    }
    jetty.addBean(new NetworkConnectionLimit(MAX_CONNECTIONS, jetty));
    return jetty;
  }

  /** Returns the bound addresses, whose ports may have been assigned by the system. */
  synchronized List<InetSocketAddress> addresses() {
    return Arrays.stream(server.getConnectors())
        .map(ServerConnector.class::cast)
        .map(connector -> new InetSocketAddress(connector.getHost(), connector.getLocalPort()))
        .toList();
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (next != null) {
      next.cancel();
    }
    LifeCycle.stop(server);
  }
}
