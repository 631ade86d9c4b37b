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
import javax.net.ssl.SSLException;
import org.apache.camel.util.function.ThrowingRunnable;
import org.jgroups.Address;

/** Records why the last attempt to reach a member on each link failed, for display to operators. */
final class LinkFailures {
  static final String UNRESOLVED = "the host name cannot be resolved; fix DNS or /etc/hosts";

  private final Map<LinkId, Exception> latest = new ConcurrentHashMap<>();

  private record LinkId(Address member, int link) {}

  void record(Address member, int link, ThrowingRunnable<Exception> attempt) throws Exception {
    try {
      attempt.run();
    } catch (Exception e) { // JGroups declares the generic Exception.
      latest.put(new LinkId(member, link), e);
      throw e;
    }
    if (!latest.isEmpty()) {
      latest.remove(new LinkId(member, link));
    }
  }

  String text(Address member, int link, Optional<String> rejection) {
    return text(latest.get(new LinkId(member, link)), rejection);
  }

  /**
   * Describes why there is no connection, and the remedy.
   *
   * @param thrown the error of the last attempt; null if there was none
   * @param rejection the result of {@link TlsSockets#rejection}
   */
  static String text(Exception thrown, Optional<String> rejection) {
    for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
      if (cause instanceof UnknownHostException) {
        return UNRESOLVED;
      }
      if (String.valueOf(cause.getMessage()).contains("Network is unreachable")) {
        return "no route to the network: correct the address in node.yaml, or add a route";
      }
      if (cause instanceof ConnectException && !isTimeoutError(cause)) {
        return "connection refused: the node service is not listening. Run 'systemctl start rulemaker' on that host; if it is running, check the address and the firewall";
      }
      if (cause instanceof SocketTimeoutException
          || cause instanceof NoRouteToHostException
          || isTimeoutError(cause)) {
        return "no response: the host is down, or blocked by a firewall. Power it on, or open the port for TCP and UDP";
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
