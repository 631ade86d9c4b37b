package io.rulemaker.node.tools;

import io.rulemaker.cib.Limit;
import io.rulemaker.common.DaemonThread;
import io.rulemaker.common.ThreadShortageException;
import io.rulemaker.common.thread.FixedPool;
import io.rulemaker.common.thread.ThreadPriority;
import io.rulemaker.node.channel.LocalSockets;
import io.rulemaker.tools.common.CallingProcess;
import io.rulemaker.tools.common.ExitStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves calls of the low-level tools on a Unix socket, each on its own thread. The kernel
 * identifies the caller. The permissions and limits are those of the main socket; a caller above
 * the connection limit is told to run the tool in its own process.
 */
public final class ToolServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ToolServer.class);

  /** The suffix that the client appends to the path of the main socket. */
  public static final String SOCKET_SUFFIX = "tool";

  /**
   * The time after which a client is disconnected, unless the call has renewed it. The client's own
   * limit is slightly longer.
   */
  public static final Duration CALL_TIMEOUT = Duration.ofSeconds(120);

  private static final int CHECKS_PER_TIMEOUT = 20;

  private static final Duration ACCEPT_RETRY_DELAY = Duration.ofSeconds(1);

  private final Path path;
  private final Duration timeout;
  private final Handler handler;
  private final ServerSocketChannel server;
  private final Map<SocketChannel, String> users = new ConcurrentHashMap<>();
  private final Map<String, Semaphore> inputBudgets = new ConcurrentHashMap<>();
  private final FixedPool deadlines =
      new FixedPool(1, task -> ThreadPriority.computeThread(task, "tool-deadlines"))
          .discardingAfterShutdown();

  /** Runs one call. */
  @FunctionalInterface
  public interface Handler {
    /** Runs a command line on behalf of a system user, and returns the tool's exit code. */
    int run(String user, List<String> words, CallingProcess process);
  }

  /** Opens the socket for root and the given group, which may be null. */
  public ToolServer(Path path, String group, Duration timeout, Handler handler) throws IOException {
    this.path = path;
    this.timeout = timeout;
    this.handler = handler;
    this.server = LocalSockets.listen(path, group);
  }

  public void start() {
    // The threads that run the tools inherit this priority.
    ThreadPriority.computeThread(this::listen, "tool-socket").vital().start();
  }

  private void listen() {
    while (server.isOpen()) {
      try {
        admit(server.accept());
      } catch (IOException e) {
        if (server.isOpen()) {
          LOG.error(
              "Cannot accept a connection from a command-line tool on socket '{}': {}",
              path,
              e.getMessage());
          LockSupport.parkNanos(ACCEPT_RETRY_DELAY.toNanos());
        }
      }
    }
  }

  private void admit(SocketChannel channel) {
    try {
      String account = LocalSockets.peerAccount(channel);
      if (LocalSockets.canAcceptClient(account, List.copyOf(users.values()))) {
        users.put(channel, account);
        new DaemonThread(() -> identifyAndServe(channel, account), "tool-call").start();
        return;
      }
      new RemoteProcess(channel, account, inputBudget(account)).startOver();
    } catch (ThreadShortageException e) {
      LOG.warn("Cannot serve a command-line tool: {}", e.getMessage());
    } catch (IOException | RuntimeException e) {
      LOG.debug(
          "Cannot accept a request from a command-line tool; closing the connection: {}",
          e.toString());
    }
    users.remove(channel);
    disconnect(channel);
  }

  private Semaphore inputBudget(String user) {
    return inputBudgets.computeIfAbsent(user, any -> new Semaphore(inputLimit(user).max()));
  }

  static Limit inputLimit(String user) {
    return user.equals(LocalSockets.ROOT) ? Limit.COMMAND : Limit.USER_TOOL_INPUT;
  }

  private void identifyAndServe(SocketChannel channel, String account) {
    try {
      serve(channel, LocalSockets.peerUser(channel, account));
    } catch (IOException e) {
      LOG.debug("Cannot identify the user of a command-line tool: {}", e.toString());
    } finally {
      users.remove(channel);
      disconnect(channel);
    }
  }

  private void serve(SocketChannel channel, String user) {
    Thread thread = Thread.currentThread();
    RemoteProcess process = new RemoteProcess(channel, user, inputBudget(user));
    Runnable check =
        () -> {
          if (channel.isOpen() && process.unconfirmedTime().compareTo(timeout) >= 0) {
            expire(channel, user);
            if (!process.hasConfirmed()) { // A change that has begun runs to its end.
              thread.interrupt(); // Aborts the call when it next blocks or sends a request.
            }
          }
        };
    long periodMs = Math.max(1, timeout.toMillis() / CHECKS_PER_TIMEOUT);
    Future<?> deadline =
        deadlines.scheduleWithFixedDelay(check, periodMs, periodMs, TimeUnit.MILLISECONDS);
    try (process) {
      if (server.isOpen()) { // During shutdown, the call would have no deadline.
        call(user, process);
      }
    } catch (UncheckedIOException e) {
      LOG.debug(
          "Lost the connection to a command-line tool run by user '{}': {}", user, e.getMessage());
    } finally {
      deadline.cancel(false);
    }
  }

  private void call(String user, RemoteProcess process) {
    try {
      process.exit(handler.run(user, process.receiveCommandLine(), process));
    } catch (RemoteProcess.OwnProcessRequired e) {
      process.startOver();
    } catch (RemoteProcess.InputTooLarge e) {
      process.printError("Refused: " + inputLimit(user).refusal() + " for all concurrent calls.\n");
      process.exit(ExitStatus.DATAERR.code());
    } catch (UncheckedIOException e) {
      throw e;
    } catch (RuntimeException | StackOverflowError e) {
      LOG.error("Internal error in a command-line tool run by user '{}'", user, e);
      process.printError("Internal error; see the log of the node service.\n");
      process.exit(ExitStatus.SOFTWARE.code());
    }
  }

  private void expire(SocketChannel channel, String user) {
    LOG.warn(
        "A command of user '{}' timed out after {} s; closing its connection",
        user,
        timeout.toSeconds());
    disconnect(channel);
  }

  private static void disconnect(SocketChannel channel) {
    try {
      channel.close();
    } catch (IOException e) {
      LOG.debug("Cannot close the connection to a command-line tool: {}", e.getMessage());
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    deadlines.shutdownNow();
    users.keySet().forEach(ToolServer::disconnect);
    Files.deleteIfExists(path);
  }
}
