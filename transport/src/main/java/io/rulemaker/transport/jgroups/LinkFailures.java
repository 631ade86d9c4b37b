package io.rulemaker.transport.jgroups;

import io.rulemaker.controller.port.PeerLink;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLException;
import org.apache.camel.util.function.ThrowingRunnable;
import org.jgroups.Address;

/** Records why the last attempt to reach a member on each link failed, for display to operators. */
final class LinkFailures {
  static final String UNRESOLVED = "the host name cannot be resolved; fix DNS or /etc/hosts";

  private static final String REFUSED =
      "connection refused: the node service is not listening. Run 'systemctl start rulemaker' on that host; if it is running, check the address and the firewall";
  private static final String NO_RESPONSE =
      "no response: the host is down, or blocked by a firewall. Power it on, or open the port for TCP and UDP";

  /** A firewall limits the rate of its rejections, so the attempts between them time out. */
  private static final long REFUSAL_VALID_NS = TimeUnit.SECONDS.toNanos(10);

  private final Map<LinkId, Failure> latest = new ConcurrentHashMap<>();
  private final LongSupplier monotonicNs;

  /** A link to a member, which is identified by its name or its JGroups address. */
  private record LinkId(Object member, int link) {}

  private record Failure(Exception thrown, long atNs) {
    boolean explains(Failure later) {
      return later.atNs - atNs < REFUSAL_VALID_NS
          && text(thrown, Optional.empty()).equals(REFUSED)
          && text(later.thrown, Optional.empty()).equals(NO_RESPONSE);
    }
  }

  LinkFailures() {
    this(System::nanoTime);
  }

  LinkFailures(LongSupplier monotonicNs) {
    this.monotonicNs = monotonicNs;
  }

  void record(Address member, int link, ThrowingRunnable<Exception> attempt) throws Exception {
    try {
      attempt.run();
    } catch (Exception e) { // JGroups declares the generic Exception.
      add(member, link, e);
      throw e;
    }
    if (!latest.isEmpty()) {
      remove(member, link);
    }
  }

  void add(Object member, int link, Exception thrown) {
    latest.merge(
        new LinkId(member, link),
        new Failure(thrown, monotonicNs.getAsLong()),
        (earlier, later) -> earlier.explains(later) ? earlier : later);
  }

  void remove(Object member, int link) {
    latest.remove(new LinkId(member, link));
  }

  String text(Object member, int link, Optional<String> rejection) {
    Failure failure = latest.get(new LinkId(member, link));
    return text(failure == null ? null : failure.thrown(), rejection);
  }

  /**
   * Describes why there is no connection, and the remedy.
   *
   * @param thrown the error of the last attempt; null if there was none
   * @param rejection the result of {@link TlsSockets#rejection}
   */
  private static String text(Exception thrown, Optional<String> rejection) {
    for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
      if (cause instanceof UnknownHostException) {
        return UNRESOLVED;
      }
      if (String.valueOf(cause.getMessage()).contains("Network is unreachable")) {
        return "no route to the network: correct the address in node.yaml, or add a route";
      }
      if (cause instanceof ConnectException && !isTimeoutError(cause)) {
        return REFUSED;
      }
      if (cause instanceof SocketTimeoutException
          || cause instanceof NoRouteToHostException
          || isTimeoutError(cause)) {
        return NO_RESPONSE;
      }
      if (cause instanceof GeneralSecurityException) {
        return PeerLink.REJECTED + cause.getMessage();
      }
    }
    if (rejection.isPresent()) {
      return PeerLink.REJECTED + rejection.get();
    }
    if (thrown == null) {
      return "no traffic received yet; if this persists, run 'rulemaker status' on that host";
    }
    if (thrown instanceof SSLException && !(thrown.getCause() instanceof IOException)) {
      return "the peer is not a node service: " + thrown.getMessage();
    }
    return "the connection failed: " + thrown.getMessage();
  }

  /**
   * Returns whether an error is a timeout. Checks the message, because a timeout in the kernel
   * surfaces as a {@code ConnectException}.
   */
  private static boolean isTimeoutError(Throwable cause) {
    return String.valueOf(cause.getMessage()).contains("timed out");
  }
}
