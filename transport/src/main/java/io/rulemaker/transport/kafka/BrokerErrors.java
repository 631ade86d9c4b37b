package io.rulemaker.transport.kafka;

import io.rulemaker.controller.port.ClusterLink.LinkException;
import java.util.Set;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;

/**
 * Converts a broker error into a one-line message with a remedy for the operator. If the problem
 * must be fixed on the brokers, the service keeps retrying; if it is in this node's configuration
 * file, the service exits.
 */
final class BrokerErrors {
  private BrokerErrors() {}

  /**
   * A retriable error: no broker responds, or the brokers deny something that their operators can
   * permit.
   */
  static final class RetriableBrokerException extends Exception {
    private static final long serialVersionUID = 1L;

    RetriableBrokerException(String message, Throwable cause) {
      super(message, cause);
    }
  }

  /**
   * Converts an error into a fatal exception, or throws if it is retriable.
   *
   * @param operation the operation that failed, as named in Kafka ACLs
   * @throws RetriableBrokerException with the same kind of message, if a retry may succeed
   */
  static LinkException of(KafkaSettings settings, Throwable thrown, AclOperation operation)
      throws RetriableBrokerException {
    Throwable cause = root(thrown);
    String message = "brokers [" + settings.brokers() + "] " + describe(settings, cause, operation);
    if (isRecoverable(cause)) {
      throw new RetriableBrokerException(message, cause);
    }
    return new LinkException(message, cause);
  }

  static String text(KafkaSettings settings, Throwable thrown, AclOperation operation) {
    return "Brokers [" + settings.brokers() + "] " + describe(settings, root(thrown), operation);
  }

  /**
   * Returns whether an error is an authentication or authorization failure, after which the Kafka
   * clients must be recreated.
   */
  static boolean isAuthFailure(Throwable thrown) {
    Throwable cause = root(thrown);
    return cause instanceof AuthenticationException || cause instanceof AuthorizationException;
  }

  private static boolean isRecoverable(Throwable cause) {
    return cause instanceof ApiException || isUnresolved(cause);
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
    if (cause instanceof TimeoutException) {
      return new BrokerProbe(settings)
          .diagnose()
          .orElse(
              "are not responding; check bootstrap and security.protocol in node.yaml,"
                  + " and the broker logs");
    }
    if (isUnresolved(cause)) {
      return "cannot be resolved; check bootstrap in node.yaml, and name resolution";
    }
    if (cause instanceof SslAuthenticationException) {
      return "failed the TLS handshake: "
          + message
          + " ("
          + firstLine(last(cause))
          + "); check security.protocol, ssl.truststore.* and ssl.keystore.* of the bus in"
          + " node.yaml, and the broker certificates";
    }
    if (cause instanceof AuthenticationException) {
      return "failed to authenticate this node: "
          + message
          + "; check sasl.mechanism and sasl.jaas.config of the bus in node.yaml, and the"
          + " user's credentials on the brokers";
    }
    if (cause instanceof AuthorizationException) {
      return forbidden(settings, cause, operation);
    }
    if (cause instanceof InvalidReplicationFactorException) {
      return "cannot provide replication factor ["
          + settings.replication()
          + "]: "
          + message
          + "; start more brokers, or lower replication in node.yaml";
    }
    String why = firstLine(last(cause));
    return "cannot be used: "
        + message
        + (message.contains(why) ? "" : " (" + why + ")")
        + "; check bootstrap and properties of the bus in node.yaml";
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

  private static Throwable last(Throwable cause) {
    Throwable last = cause;
    while (last.getCause() != null) {
      last = last.getCause();
    }
    return last;
  }

  private static String firstLine(Throwable cause) {
    String text = String.valueOf(cause.getMessage());
    return text.lines().findFirst().orElse(text).replaceAll("[.;:\\s]+$", "");
  }
}
