package io.rulemaker.node.runtime;

import com.sun.jna.LastErrorException;
import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import io.rulemaker.common.command.CommandFailure;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the service state to systemd (sd_notify) by sending datagrams to the socket in {@code
 * NOTIFY_SOCKET}. Java has no Unix domain datagram sockets, so this uses the C library. If the
 * variable is not set, nothing is sent and the library is not loaded.
 */
public final class ServiceManager {
  private static final Logger LOG = LoggerFactory.getLogger(ServiceManager.class);

  private static final long RETRY_INTERVAL_MS = 1_000;

  /** Allows for a name server that does not answer, which delays each lookup. */
  private static final long START_TIMEOUT_MS = TimeUnit.MINUTES.toMillis(10);

  private static final short AF_UNIX = 1;
  private static final int SOCK_DGRAM = 2;
  private static final int SOCK_CLOEXEC = 0x80000;

  private final String socket;
  private final long watchdogMs;

  /** Sends the notifications in order. Sending blocks while systemd does not read its socket. */
  private final NodeTimers sender = new NodeTimers(1, "systemd");

  private boolean failureLogged;
  private volatile boolean starting = true;

  /** Finds what prevents the start of the service. */
  public interface Obstacle {
    Optional<String> get() throws CommandFailure;
  }

  interface LibC extends Library {
    int socket(int domain, int type, int protocol) throws LastErrorException;

    int sendto(
        int socket, byte[] data, NativeLong length, int flags, byte[] address, int addressLength)
        throws LastErrorException;

    int close(int socket) throws LastErrorException;
  }

  /** Reads {@code NOTIFY_SOCKET} and {@code WATCHDOG_USEC} from the environment. */
  public ServiceManager(Map<String, String> environment) {
    this.socket = environment.getOrDefault("NOTIFY_SOCKET", "");
    String micros = environment.getOrDefault("WATCHDOG_USEC", "");
    this.watchdogMs = micros.matches("\\d{1,15}") ? Long.parseLong(micros) / 1000 : 0;
  }

  /** Returns whether systemd has started this process. */
  public boolean isPresent() {
    return !socket.isEmpty();
  }

  /** Returns how long systemd waits for {@link #alive}, in ms; 0 if its watchdog is disabled. */
  public long watchdogMs() {
    return socket.isEmpty() ? 0 : watchdogMs;
  }

  /**
   * Under systemd, waits until nothing prevents the start of the service, and reports the obstacle.
   * The unit counts as started meanwhile, because the rest of the boot may remove that obstacle.
   */
  public void awaitHost(Obstacle obstacle) throws CommandFailure {
    if (socket.isEmpty()) {
      return;
    }
    extendTimeout(START_TIMEOUT_MS);
    String reported = null;
    for (Optional<String> found = obstacle.get(); found.isPresent(); found = obstacle.get()) {
      if (reported == null) {
        keepAliveWhileStarting();
      }
      if (!found.get().equals(reported)) {
        reported = found.get();
        LOG.warn("Waiting to start: {}", reported);
        sendNotification("READY=1\nSTATUS=Waiting to start: " + reported);
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_INTERVAL_MS));
    }
  }

  private void keepAliveWhileStarting() {
    if (starting) {
      alive();
      sender.after(RETRY_INTERVAL_MS, this::keepAliveWhileStarting);
    }
  }

  public void ready() {
    starting = false;
    sendNotification("READY=1");
  }

  public void alive() {
    sendNotification("WATCHDOG=1");
  }

  public void stopping() {
    sendNotification("STOPPING=1");
  }

  /** Asks systemd to wait at least this long, in ms, for the start or stop that is in progress. */
  public void extendTimeout(long ms) {
    sendNotification("EXTEND_TIMEOUT_USEC=" + TimeUnit.MILLISECONDS.toMicros(ms));
  }

  /** Sets the text that {@code systemctl status} shows. */
  public void status(String text) {
    sendNotification("STATUS=" + text);
  }

  private void sendNotification(String state) {
    if (!socket.isEmpty()) {
      sender.after(0, () -> send(state));
    }
  }

  private void send(String state) {
    try {
      LibC c = Native.load("c", LibC.class);
      int descriptor = c.socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
      try {
        byte[] data = state.getBytes(StandardCharsets.UTF_8);
        byte[] address = address(socket);
        c.sendto(descriptor, data, new NativeLong(data.length), 0, address, address.length);
      } finally {
        c.close(descriptor);
      }
    } catch (LastErrorException | LinkageError e) {
      if (!failureLogged) {
        failureLogged = true;
        LOG.warn(
            "Cannot send '{}' to systemd at '{}'; systemd may treat the service as hung: {}",
            state,
            socket,
            e.toString());
      }
    }
  }

  /** Encodes a socket name as a {@code sockaddr_un}; {@code @} denotes the abstract namespace. */
  public static byte[] address(String socket) {
    byte[] name = socket.getBytes(StandardCharsets.UTF_8);
    if (name[0] == '@') {
      name[0] = 0;
    }
    boolean inFileSystem = name[0] != 0;
    return ByteBuffer.allocate(2 + name.length + (inFileSystem ? 1 : 0))
        .order(ByteOrder.nativeOrder())
        .putShort(AF_UNIX)
        .put(name)
        .array();
  }
}
