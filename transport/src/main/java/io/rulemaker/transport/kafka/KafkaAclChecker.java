package io.rulemaker.transport.kafka;

import com.google.common.base.CaseFormat;
import io.rulemaker.transport.kafka.BrokerErrors.RetriableBrokerException;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.acl.AclOperation;

/**
 * Checks this node's Kafka ACLs and reports the missing ones to the operator. The check runs at
 * startup, so that a missing permission is not first discovered during an emergency.
 */
record KafkaAclChecker(KafkaSettings settings) {
  /** The operations required on all topics of the cluster; Read and Write imply Describe. */
  private static final Set<AclOperation> ALL =
      EnumSet.of(
          AclOperation.CREATE,
          AclOperation.DESCRIBE_CONFIGS,
          AclOperation.READ,
          AclOperation.WRITE);

  private static final Pattern USER = Pattern.compile("username\\s*=\\s*[\"']?([^\"'\\s;]+)");

  /** Fails if this node lacks a permission on one of the existing topics. */
  void check(Collection<TopicDescription> topics) throws RetriableBrokerException {
    Map<AclOperation, Set<String>> missing = new TreeMap<>();
    for (TopicDescription topic : topics) {
      Set<AclOperation> allowed = topic.authorizedOperations();
      if (allowed == null) {
        // These brokers do not report permissions, so a missing ACL shows up only when an operation
        // fails.
        continue;
      }
      for (AclOperation needed : needed(topic.name())) {
        if (!allowed.contains(needed)) {
          missing.computeIfAbsent(needed, operation -> new TreeSet<>()).add(topic.name());
        }
      }
    }
    if (!missing.isEmpty()) {
      Set<String> names = new TreeSet<>();
      missing.values().forEach(names::addAll);
      throw new RetriableBrokerException(
          settings, describeMissingTopicAcls(missing.keySet(), names), null);
    }
  }

  /**
   * Returns the operations that this node needs on a topic. An executor reads what members write,
   * and writes only to the executors' and message topics.
   */
  private Set<AclOperation> needed(String topic) {
    Set<AclOperation> needed = EnumSet.of(AclOperation.DESCRIBE_CONFIGS);
    boolean forMembers =
        topic.equals(settings.presenceTopic()) || topic.equals(settings.actionsTopic());
    if (!settings.executor() || !topic.equals(settings.executorsTopic())) {
      needed.add(AclOperation.READ);
    }
    if (!settings.executor() || !forMembers) {
      needed.add(AclOperation.WRITE);
    }
    return needed;
  }

  /** Describes the permissions missing on topics, and the command that grants them. */
  String describeMissingTopicAcls(Set<AclOperation> missing, Set<String> topics) {
    // Without Describe, the other permissions cannot be checked, so suggest granting all of them.
    Set<AclOperation> add = missing.contains(AclOperation.DESCRIBE) ? ALL : missing;
    String kind = topics.size() == 1 ? "topic " : "topics ";
    return text(missing, kind + new TreeSet<>(topics), add, "--topic");
  }

  /** Describes the permission missing on a transactional id, and the command that grants it. */
  String describeMissingTransactionAcl(String id) {
    Set<AclOperation> write = Set.of(AclOperation.WRITE);
    return text(write, "transactional id '" + id + "'", write, "--transactional-id");
  }

  private String text(
      Set<AclOperation> missing, String target, Set<AclOperation> add, String option) {
    String command =
        ("kafka-acls.sh --bootstrap-server %s --add --allow-principal %s --operation"
                + " %s %s %s --resource-pattern-type prefixed")
            .formatted(
                settings.brokers(),
                principal(),
                join(add, " --operation "),
                option,
                settings.prefix());
    return "deny this node " + join(missing, ", ") + " on " + target + "; run: " + command;
  }

  private static String join(Set<AclOperation> operations, String separator) {
    return operations.stream()
        .sorted()
        .map(KafkaAclChecker::toolName)
        .collect(Collectors.joining(separator));
  }

  /** Returns an operation's name as Kafka's tools spell it, such as {@code DescribeConfigs}. */
  private static String toolName(AclOperation operation) {
    return CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, operation.name());
  }

  /** Returns this node's Kafka principal, or a placeholder if no user name is configured. */
  private String principal() {
    Matcher user = USER.matcher(settings.client().getOrDefault("sasl.jaas.config", ""));
    return user.find() ? "User:" + user.group(1) : "User:NAME-OF-THIS-NODE-AT-THE-BROKERS";
  }
}
