package io.rulemaker.transport.jgroups;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLException;
import org.apache.camel.util.function.ThrowingRunnable;
import org.jgroups.Address;

/** Records why the last attempt to reach a member on each link failed, for display to operators. */
final class LinkFailures {
  static final String UNRESOLVED = "the host name cannot be resolved";

  private final Map<LinkId, String> latest = new ConcurrentHashMap<>();

  private record LinkId(Address member, int link) {}

  void record(Address member, int link, ThrowingRunnable<Exception> attempt) throws Exception {
    try {
      attempt.run();
    } catch (Exception e) { // JGroups declares the generic Exception.
      latest.put(new LinkId(member, link), text(e));
      throw e;
    }
    if (!latest.isEmpty()) {
      latest.remove(new LinkId(member, link));
    }
  }

  String text(Address member, int link) {
    return latest.getOrDefault(new LinkId(member, link), "connected, but no traffic received");
  }

  /** Describes why a connection has failed. */
  static String text(Exception thrown) {
    for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
      if (cause instanceof UnknownHostException) {
        return UNRESOLVED;
      }
      if (cause instanceof ConnectException && !isTimeoutError(cause)) {
        return "connection refused: the node service is not listening";
      }
      if (cause instanceof SocketTimeoutException
          || cause instanceof NoRouteToHostException
          || isTimeoutError(cause)) {
        return "no response: the host is down, or blocked by a firewall";
      }
      if (cause instanceof GeneralSecurityException) {
        return cause.getMessage() + "; see 'rulemaker cluster keys'";
      }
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
