package io.rulemaker.transport.kafka;

import com.google.common.base.Throwables;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import java.util.Set;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;

/**
 * Converts a broker error into a one-line message with a remedy for the operator. If the problem
 * must be fixed on the brokers, the service keeps retrying; if the problem is in this node's
 * configuration file, the service exits.
 */
final class BrokerErrors {
  private BrokerErrors() {}

  /** A retriable error: no broker responds, or the brokers deny a permission. */
  static final class RetriableBrokerException extends Exception {
    private static final long serialVersionUID = 1L;

    RetriableBrokerException(String message, Throwable cause) {
      super(message, cause);
    }

    /** Creates an error whose message is the broker addresses followed by the problem. */
    RetriableBrokerException(KafkaSettings settings, String problem, Throwable cause) {
      super("brokers '" + settings.brokers() + "' " + problem, cause);
    }
  }

  /**
   * Classifies the failure of an operation: returns a {@code LinkException} if it is fatal, or
   * throws {@code RetriableBrokerException} if a retry may succeed.
   */
  static LinkException of(KafkaSettings settings, Throwable thrown, AclOperation operation)
      throws RetriableBrokerException {
    Throwable cause = root(thrown);
    String message = "brokers '" + settings.brokers() + "' " + describe(settings, cause, operation);
    if (cause instanceof ApiException || isUnresolved(cause)) {
      throw new RetriableBrokerException(message, cause);
    }
    return new LinkException(message, cause);
  }

  static String text(KafkaSettings settings, Throwable thrown, AclOperation operation) {
    return "Brokers '" + settings.brokers() + "' " + describe(settings, root(thrown), operation);
  }

  /** Returns whether the brokers denied access, after which the clients must be recreated. */
  static boolean isAuthFailure(Throwable thrown) {
    Throwable cause = root(thrown);
    return cause instanceof AuthenticationException || cause instanceof AuthorizationException;
  }

  private static boolean isUnresolved(Throwable cause) {
    return cause instanceof ConfigException
        && String.valueOf(cause.getMessage()).contains("No resolvable bootstrap");
  }

  private static Throwable root(Throwable thrown) {
    Throwable cause = thrown;
    while (cause.getCause() != null
        && (!(cause instanceof ApiException) || cause.getCause() instanceof ApiException)) {
      cause = cause.getCause();
    }
    return cause instanceof KafkaException || thrown.getCause() == null ? cause : thrown;
  }

  private static String describe(KafkaSettings settings, Throwable cause, AclOperation operation) {
    String message = firstLine(cause);
    String detail = firstLine(Throwables.getRootCause(cause));
    if (cause instanceof TimeoutException) {
      return new BrokerProbe(settings).diagnose();
    } else if (isUnresolved(cause)) {
      return "cannot be resolved; check bootstrap in node.yaml, and name resolution";
    } else if (cause instanceof SslAuthenticationException) {
      return ("failed the TLS handshake: %s (%s); check security.protocol, ssl.truststore.* and"
              + " ssl.keystore.* of the bus in node.yaml, and the broker certificates")
          .formatted(message, detail);
    } else if (cause instanceof AuthenticationException) {
      return ("failed to authenticate this node: %s; check sasl.mechanism and sasl.jaas.config of"
              + " the bus in node.yaml, and the user's credentials on the brokers")
          .formatted(message);
    } else if (cause instanceof AuthorizationException) {
      return forbidden(settings, cause, operation);
    } else if (cause instanceof RecordTooLargeException) {
      return "reject a record as too large; raise max.message.bytes of the topics '%s*' to %d"
          .formatted(settings.prefix(), KafkaTopics.RECORD_LIMIT);
    } else if (cause instanceof InvalidReplicationFactorException) {
      return ("cannot provide replication factor %s: %s; start more brokers, or lower"
              + " replication in node.yaml")
          .formatted(settings.replication(), message);
    }
    return "cannot be used: %s; check bootstrap and properties of the bus in node.yaml"
        .formatted(message.contains(detail) ? message : message + " (" + detail + ")");
  }

  private static String forbidden(KafkaSettings settings, Throwable cause, AclOperation operation) {
    KafkaAclChecker permissions = new KafkaAclChecker(settings);
    if (cause instanceof TransactionalIdAuthorizationException) {
      return permissions.describeMissingTransactionAcl(settings.leaderTransactionalId());
    }
    Set<String> topics =
        cause instanceof TopicAuthorizationException forbidden
                && !forbidden.unauthorizedTopics().isEmpty()
            ? forbidden.unauthorizedTopics()
            : Set.of(settings.prefix() + "*");
    return permissions.describeMissingTopicAcls(Set.of(operation), topics);
  }

  private static String firstLine(Throwable cause) {
    String text = String.valueOf(cause.getMessage());
    return text.lines().findFirst().orElse(text).replaceAll("[.;:\\s]+$", "");
  }
}
