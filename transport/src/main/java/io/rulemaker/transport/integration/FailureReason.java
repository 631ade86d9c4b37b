package io.rulemaker.transport.integration;

import com.google.common.base.Throwables;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.PortUnreachableException;
import java.net.UnknownHostException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.util.List;
import javax.net.ssl.SSLException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;

/**
 * Describes a failure for the cluster status. The messages of libraries are not used, because they
 * quote parameters, files and responses.
 */
final class FailureReason {
  private FailureReason() {}

  static String of(Throwable failure) {
    List<Throwable> chain = Throwables.getCausalChain(failure);
    for (Throwable each : chain) {
      if (each instanceof IntegrationException) {
        return String.valueOf(each.getMessage());
      }
    }
    Throwable root = chain.get(chain.size() - 1);
    String type = root.getClass().getSimpleName();
    if (contains(chain, CertificateException.class)
        || contains(chain, CertPathBuilderException.class)) {
      return "the server's certificate is not trusted or not valid for its name; for a private"
          + " certificate authority, set the parameter 'ca'";
    } else if (contains(chain, SSLException.class)) {
      return "the TLS handshake failed";
    } else if (root instanceof AuthenticationException) {
      return "the broker refused the credentials";
    } else if (root instanceof AuthorizationException) {
      return "the broker denied access (" + type + ")";
    } else if (root instanceof UnknownHostException) {
      return "unknown host";
    } else if (root instanceof NoRouteToHostException) {
      return "no route to host";
    } else if (root instanceof ConnectException || root instanceof PortUnreachableException) {
      return "connection refused";
    }
    return type.contains("Timeout") ? "timed out" : "the client failed with " + type;
  }

  private static boolean contains(List<Throwable> chain, Class<? extends Throwable> type) {
    return chain.stream().anyMatch(type::isInstance);
  }
}
