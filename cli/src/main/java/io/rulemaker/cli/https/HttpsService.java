package io.rulemaker.cli.https;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.rulemaker.engine.port.TaskTimer;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.transport.DaemonThread;
import io.rulemaker.transport.HandshakeLimiter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the HTTPS server of a node. Problems such as a missing certificate or address are logged and
 * retried; they never stop the node.
 */
public final class HttpsService implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HttpsService.class);

  /** The number of server threads. A slow client occupies one for a limited time. */
  private static final int THREADS = 256;

  /** The timeout in milliseconds for the TLS handshake and the headers of the first request. */
  private static final int HANDSHAKE_TIMEOUT_MS = 10_000;

  private static final int SESSIONS = 200;
  private static final int THREAD_IDLE_SECONDS = 10;
  private static final int BACKLOG = 64;
  private static final long LOOK_MS = 5_000;
  private static final long RETRY_INTERVAL_MS = 30_000;

  private final HttpsSettings settings;
  private final String node;
  private final MemberCommandSubmitter asking;
  private final Supplier<PolicySet> policies;
  private final TaskTimer timers;
  private final HandshakeLimiter handshakes;

  /**
   * The handshake slot of the connection that a thread is serving, held until the first request has
   * been read.
   */
  private final ThreadLocal<HandshakeLimiter.Place> place = new ThreadLocal<>();

  private final List<HttpsServer> servers = new ArrayList<>();
  private ThreadPoolExecutor threads;
  private ServerKeyManager certificate;
  private TaskTimer.Timer next;
  private String lastFailureMessage = "";
  private boolean closed;

  /**
   * Limits for the JDK HTTP server, which reads them once per process. Without them, a client that
   * sends a partial request would occupy a thread forever. JVM options take precedence.
   */
  private static final Map<String, String> LIMITS =
      Map.of(
          "jdk.httpserver.maxConnections", "1024",
          "sun.net.httpserver.maxIdleConnections", "128",
          "sun.net.httpserver.idleInterval", "30", // seconds
          "sun.net.httpserver.clockTick", "5000", // ms between checks for idle connections
          "sun.net.httpserver.maxReqTime",
              "20", // seconds for handshake and request; maxRspTime exceeds the member's timeout
          "sun.net.httpserver.maxRspTime", "90",
          "sun.net.httpserver.maxReqHeaders", "64",
          "sun.net.httpserver.maxReqHeaderSize", "32768", // bytes
          "sun.net.httpserver.nodelay", "true");

  /**
   * Creates the service without starting it.
   *
   * @param asking submits commands to the member
   * @param policies supplies the active policies, for status and explanations
   * @param members the addresses of cluster members, for which connections are reserved
   */
  public HttpsService(
      HttpsSettings settings,
      String node,
      MemberCommandSubmitter asking,
      Supplier<PolicySet> policies,
      TaskTimer timers,
      Set<InetAddress> members) {
    LIMITS.forEach((name, value) -> System.setProperty(name, System.getProperty(name, value)));
    this.settings = settings;
    this.node = node;
    this.asking = asking;
    this.policies = policies;
    this.timers = timers;
    this.handshakes = new HandshakeLimiter(members, HANDSHAKE_TIMEOUT_MS);
  }

  /** Starts the server, retrying periodically if it cannot start now. */
  public synchronized void start() {
    if (closed) {
      return;
    }
    try {
      listen();
      LOG.info("Listening for HTTPS requests on {}", settings.listen());
      next = timers.after(LOOK_MS, this::look);
    } catch (IOException e) {
      stopServers();
      String trouble = String.valueOf(e.getMessage());
      if (!trouble.equals(lastFailureMessage)) {
        LOG.error("Cannot start the HTTPS server, will retry: {}", trouble);
        lastFailureMessage = trouble;
      }
      next = timers.after(RETRY_INTERVAL_MS, this::start);
    }
  }

  private synchronized void look() {
    if (!closed) {
      certificate.look();
      next = timers.after(LOOK_MS, this::look);
    }
  }

  private void listen() throws IOException {
    certificate = new ServerKeyManager(settings.certificate());
    SSLContext context = certificate.context();
    context.getServerSessionContext().setSessionCacheSize(SESSIONS);
    HttpsApi api =
        new HttpsApi(node, new Users(settings.users()), asking, policies, certificate::expiresAtMs);
    threads = threads();
    for (String address : settings.listen()) {
      HttpsServer server;
      try {
        server = HttpsServer.create(socketAddress(address), BACKLOG);
      } catch (IOException e) {
        throw new IOException("[" + address + "] cannot be listened on: " + e.getMessage(), e);
      }
      servers.add(server);
      server.setHttpsConfigurator(new ModernTls(context));
      server.setExecutor(task -> threads.execute(() -> serve(task)));
      server.createContext(
          "/",
          exchange -> {
            releaseConnectionSlot();
            api.handle(exchange);
          });
    }
    servers.forEach(HttpsServer::start);
  }

  private void serve(Runnable task) {
    try {
      task.run();
    } finally {
      releaseConnectionSlot();
    }
  }

  private void releaseConnectionSlot() {
    HandshakeLimiter.Place taken = place.get();
    if (taken != null) {
      taken.close();
      place.remove();
    }
  }

  /** Returns the bound addresses, whose ports may have been assigned by the system. */
  synchronized List<InetSocketAddress> addresses() {
    return servers.stream().map(HttpsServer::getAddress).toList();
  }

  private static InetSocketAddress socketAddress(String address) throws IOException {
    int colon = address.lastIndexOf(':');
    String host = address.substring(0, colon).replaceAll("[\\[\\]]", "");
    return new InetSocketAddress(
        InetAddress.getByName(host), Integer.parseInt(address.substring(colon + 1)));
  }

  private static ThreadPoolExecutor threads() {
    AtomicInteger made = new AtomicInteger();
    ThreadPoolExecutor threads =
        new ThreadPoolExecutor(
            THREADS,
            THREADS,
            THREAD_IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            task -> new DaemonThread(task, "https-" + made.incrementAndGet()));
    threads.allowCoreThreadTimeOut(true);
    return threads;
  }

  /**
   * Enables TLS 1.3 and 1.2 only. The server calls it on the thread that performs the handshake.
   */
  private final class ModernTls extends HttpsConfigurator {
    ModernTls(SSLContext context) {
      super(context);
    }

    @Override
    public void configure(HttpsParameters connection) {
      Thread serving = Thread.currentThread();
      // Interrupting a thread that is blocked on a channel closes the channel.
      place.set(handshakes.take(connection.getClientAddress().getAddress(), serving::interrupt));
      SSLParameters parameters = getSSLContext().getDefaultSSLParameters();
      parameters.setProtocols(new String[] {"TLSv1.3", "TLSv1.2"});
      parameters.setUseCipherSuitesOrder(true);
      connection.setSSLParameters(parameters);
    }
  }

  private void stopServers() {
    servers.forEach(server -> server.stop(0));
    servers.clear();
    if (threads != null) {
      threads.shutdownNow();
      threads = null;
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (next != null) {
      next.cancel();
    }
    stopServers();
  }
}
