package io.rulemaker.transport.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.integration.DeliveryOutcome;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.fixtures.BrokerSettings;
import io.rulemaker.fixtures.FreePorts;
import io.rulemaker.fixtures.LocalBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests Kafka in both directions against a broker with TLS and ACLs. */
class KafkaPeerTest extends PeerTest {
  private LocalBroker broker;
  private String tls;

  KafkaPeerTest() {
    super(Integration.Kind.KAFKA);
  }

  @BeforeEach
  void startBroker() throws Exception {
    int[] ports = FreePorts.some(3);
    BrokerSettings alone = BrokerSettings.alone("127.0.0.1", ports[0], ports[1]);
    tls = "127.0.0.1:" + ports[2];
    String listeners = "PLAINTEXT://" + alone.address() + ",SSL://" + tls;
    String key = Files.readString(authority.key()) + Files.readString(authority.certificate());
    Map<String, String> settings =
        Map.of(
            "listeners", listeners + ",CONTROLLER://127.0.0.1:" + ports[1],
            "advertised.listeners", listeners,
            "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,SSL:SSL,CONTROLLER:PLAINTEXT",
            "ssl.keystore.type", "PEM",
            "ssl.keystore.location", Files.writeString(directory.resolve("key"), key).toString(),
            "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "allow.everyone.if.no.acl.found", "true",
            "group.initial.rebalance.delay.ms", "0",
            "offsets.topic.num.partitions", "1",
            "offsets.topic.replication.factor", "1");
    Path data = Files.createDirectory(directory.resolve("broker"));
    broker =
        new LocalBroker(
            data, System.getProperty("java.class.path"), List.of(), alone.with(settings));
    broker.awaitStart();
    createTopics();
  }

  private void createTopics() throws Exception {
    Map<String, Object> config = Map.of("bootstrap.servers", broker.address());
    try (Admin admin = Admin.create(config);
        var consumer =
            new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      NewTopic events =
          new NewTopic("events", 1, (short) 1).configs(Map.of("max.message.bytes", "1000"));
      admin.createTopics(List.of(events, new NewTopic("denied", 1, (short) 1))).all().get();
      AclBinding othersOnly =
          new AclBinding(
              new ResourcePattern(ResourceType.TOPIC, "denied", PatternType.LITERAL),
              new AccessControlEntry("User:other", "*", AclOperation.ALL, AclPermissionType.ALLOW));
      admin.createAcls(List.of(othersOnly)).all().get();
      while (admin.describeAcls(AclBindingFilter.ANY).values().get().isEmpty()) {
        Thread.sleep(20); // The controller acknowledges a change before the broker applies it.
      }
      consumer.endOffsets(List.of(new TopicPartition("events", 0)));
    }
  }

  @AfterEach
  void stopBroker() {
    if (broker != null) {
      broker.close();
    }
  }

  private String[] parameters(String topic) throws IOException {
    return new String[] {"brokers", tls, "topic", topic, "ca", authority.pem()};
  }

  private RunningReceiver receiver(String clusterId) throws Exception {
    return new RunningReceiver(integration(true, parameters("events")), clusterId).awaitConnected();
  }

  /** One test covers several cases, because a broker is slow to start. */
  @Test
  void classifiesRepliesAndLosesNoMessage() throws Exception {
    assertUntrusted(send("brokers", tls, "topic", "events", "security.protocol", "SSL"));
    assertUntrusted(send("brokers", tls, "topic", "events", "ca", otherAuthority.pem()));
    assertRejected("denied", send(parameters("denied")));
    try (RunningReceiver denied =
        new RunningReceiver(integration(true, parameters("denied")), "c")) {
      denied.assertFails("denied access");
    }
    try (Sender sender = sender(parameters("events"));
        RunningReceiver otherCluster = receiver("b")) {
      assertRejected("maximum size", sender.send(eventOfSize(2_000)));
      assertRejected("maximum size", sender.send(eventOfSize(2_000_000)));
      try (RunningReceiver first = receiver("a")) {
        first.hangs = true;
        assertDelivered(sender.send(EVENT));
        assertEquals(JSON, first.next());
      }
      assertDelivered(sender.send(event("2")));
      try (RunningReceiver second = receiver("a")) {
        assertEquals(List.of(JSON, "2"), List.of(second.next(), second.next()));
      }
      assertEquals(List.of(JSON, "2"), List.of(otherCluster.next(), otherCluster.next()));

      broker.close();
      assertRetry("timed out", send(parameters("events")));
      otherCluster.assertFails("timed out");
    }
  }

  @Test
  @Tag("long")
  @Timeout(300)
  void resumesAfterOutage() throws Exception {
    try (Sender sender = sender(parameters("events"))) {
      try (RunningReceiver before = receiver("a")) {
        assertDelivered(sender.send(event("1")));
        assertEquals("1", before.next());
        broker.close();
        assertRetry("", sender.send(event("2")));
        before.assertFails("timed out");
      }
      broker.start();
      while (sender.send(event("2")).outcome() == DeliveryOutcome.RETRY) {
        Thread.sleep(100); // The broker listens before it has recovered its partitions.
      }
    }
    try (RunningReceiver after = receiver("a")) {
      String first = after.next(); // The broker may have died before the commit of "1".
      assertEquals("2", first.equals("1") ? after.next() : first);
    }
  }
}
