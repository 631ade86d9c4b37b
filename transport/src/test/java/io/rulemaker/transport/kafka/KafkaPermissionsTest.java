package io.rulemaker.transport.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.transport.TestKeys;
import io.rulemaker.transport.identity.KeyFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests a member on a broker with ACLs. The permissions in docs/reference/kafka.md are sufficient
 * and necessary, and the command that is suggested for a missing permission fixes the problem.
 */
@Tag("system")
class KafkaPermissionsTest {
  private static SecureBroker broker;
  private static Path key;

  @BeforeAll
  static void setUp(@TempDir Path dir) throws Exception {
    key = new TestKeys(dir).of("a");
    broker = SecureBroker.shared();
  }

  /** Returns a member whose Kafka user name equals the cluster name. */
  private static WatchedMember member(String cluster) throws Exception {
    broker.setPassword(cluster, "secret");
    return new WatchedMember(
        "a", cluster, broker.sasl(), SecureBroker.as(cluster, "secret"), key, 1);
  }

  private static AclBinding binding(
      List<AclBinding> all, ResourceType kind, AclOperation operation) {
    return all.stream()
        .filter(each -> each.pattern().resourceType() == kind)
        .filter(each -> each.entry().operation() == operation)
        .findFirst()
        .orElseThrow();
  }

  /** Runs the command suggested in a log line. */
  private static void runSuggestedCommand(String line) throws Exception {
    String command = line.replaceFirst("^.*; run: ", "").replaceFirst("; retrying$", "");
    broker.allow(AclCommand.bindings(command));
  }

  @Test
  void worksWithDocumentedPermissions() throws Exception {
    List<AclBinding> all = AclCommand.documented("enough", "enough");
    assertEquals(5, all.size(), "the permissions in docs/reference/kafka.md");
    broker.allow(all);
    try (WatchedMember member = member("enough")) {
      member.awaitView(0);
      lead(member);
    }
  }

  /** Checks that the member can take the leadership and have an action confirmed by the brokers. */
  private static void lead(WatchedMember member) throws Exception {
    int mark = member.mark();
    member.lead();
    member.channel().confirm(() -> member.addLine("DID"));
    member.await(mark, "DID"::equals, "the confirmation of its action");
    member.follow();
  }

  @ParameterizedTest
  @CsvSource({
    "TOPIC, CREATE, 'Create on topic [rulemaker.NAME.*]'",
    "TOPIC, DESCRIBE_CONFIGS, 'DescribeConfigs on topics [rulemaker.NAME.executors, '",
    "TOPIC, READ, 'Read on topics [rulemaker.NAME.executors, rulemaker.NAME.messages, '",
    "TOPIC, WRITE, 'Write on topics [rulemaker.NAME.executors, rulemaker.NAME.messages, '",
    "TRANSACTIONAL_ID, WRITE, 'Write on transactional id ''rulemaker.NAME.leader'''",
  })
  void reportsMissingPermissionWithCommandThatFixesIt(
      ResourceType kind, AclOperation operation, String missing) throws Exception {
    String cluster = (kind + "-" + operation).toLowerCase(Locale.ROOT);
    List<AclBinding> all = new ArrayList<>(AclCommand.documented(cluster, cluster));
    assertTrue(all.remove(binding(all, kind, operation)));
    broker.allow(all);
    try (WatchedMember member = member(cluster)) {
      String line = member.awaitLinkError(0);
      String messagePrefix = "brokers '" + broker.sasl() + "' deny this node ";
      assertTrue(line.startsWith(messagePrefix + missing.replace("NAME", cluster)), line);
      int mark = member.mark();
      runSuggestedCommand(line);
      member.awaitView(mark);
      lead(member);
    }
  }

  @Test
  void reportsCommandIfNotPermittedToRepairTopic() throws Exception {
    broker.allow(AclCommand.documented("fixed", "fixed"));
    try (WatchedMember creator = member("fixed")) {
      creator.awaitView(0);
    }
    try (Admin admin = broker.admin()) {
      KafkaTopicsTest.alter(admin, "rulemaker.fixed.messages", "cleanup.policy", "compact");
      try (WatchedMember member = member("fixed")) {
        assertEquals(
            "LINK topic 'rulemaker.fixed.messages' has 'cleanup.policy=compact', which the brokers"
                + " do not let this node change; run: kafka-configs.sh --bootstrap-server "
                + broker.sasl()
                + " --alter --entity-type topics --entity-name rulemaker.fixed.messages"
                + " --add-config cleanup.policy=delete",
            member.await(0, line -> line.startsWith("LINK topic"), "the invalid setting"));

        int mark = member.mark();
        KafkaTopicsTest.alter(admin, "rulemaker.fixed.messages", "cleanup.policy", "delete");
        member.awaitView(mark);
      }
    }
  }

  @Test
  void executorNeedsFewerPermissionsThanMember() throws Exception {
    broker.allow(AclCommand.documented("maker", "less"));
    broker.setPassword("maker", "secret");
    new WatchedMember("a", "less", broker.sasl(), SecureBroker.as("maker", "secret"), key, 1)
        .close(); // Start a member once to create the topics.
    String all = "kafka-acls.sh --add --allow-principal User:x --operation DescribeConfigs";
    for (String words :
        List.of(
            " --operation Read --topic rulemaker.less.presence",
            " --operation Read --topic rulemaker.less.orders",
            " --operation Read --operation Write --topic rulemaker.less.messages",
            " --operation Write --topic rulemaker.less.executors")) {
      broker.allow(AclCommand.bindings(all + words));
    }
    broker.setPassword("x", "secret");
    KafkaSettings executor =
        new KafkaSettings(
            "x",
            "less",
            broker.sasl(),
            SecureBroker.as("x", "secret"),
            1,
            key.getParent().resolveSibling("x").resolve(KeyFiles.KEY),
            WatchedMember.DEFAULT_LOSS_DETECTION_MS,
            true);
    try (WatchedMember member = new WatchedMember(executor)) {
      member.awaitView(0);
    }
  }

  @Test
  void reportsMissingTopicAclsThenMissingTransactionAcl() throws Exception {
    try (WatchedMember member = member("nothing")) {
      String line = member.awaitLinkError(0);
      runSuggestedCommand(line);
      int mark = member.mark();
      line =
          member.await(
              mark,
              text -> text.startsWith("LOG") && text.contains("on transactional id"),
              "the remaining missing permission");
      runSuggestedCommand(line);
      member.awaitView(mark);
    }
  }

  @ParameterizedTest
  @CsvSource({"READ", "WRITE"})
  void isolatesMemberUntilRevokedPermissionIsRestored(AclOperation operation) throws Exception {
    String cluster = "taken-" + operation.name().toLowerCase();
    List<AclBinding> all = AclCommand.documented(cluster, cluster);
    broker.allow(all);
    try (WatchedMember member = member(cluster)) {
      member.awaitView(0);
      AclBinding revoked = binding(all, ResourceType.TOPIC, operation);
      int mark = member.mark();
      broker.forbid(revoked);
      member.await(mark, line -> line.startsWith("ISOLATED"), "its isolation");
      String line = member.awaitLinkError(mark);
      mark = member.mark();
      runSuggestedCommand(line);
      member.awaitView(mark);
      lead(member);
    }
  }

  @Test
  void reportsReasonWhenLeaderLosesTransactionPermission() throws Exception {
    List<AclBinding> all = AclCommand.documented("deposed", "deposed");
    broker.allow(all);
    try (WatchedMember member = member("deposed")) {
      member.awaitView(0);
      broker.forbid(binding(all, ResourceType.TRANSACTIONAL_ID, AclOperation.WRITE));
      int mark = member.mark();
      member.lead();
      String line =
          member.await(mark, text -> text.startsWith("OUTRANKED"), "the loss of its leadership");
      member.follow();
      runSuggestedCommand(line);
      lead(member);
    }
  }
}
