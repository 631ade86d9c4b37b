package io.rulemaker.transport.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.fixtures.BrokerSettings;
import io.rulemaker.fixtures.LocalBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that topics with two replicas stay writable when one of three real brokers crashes. */
@Tag("long")
class TwoReplicasTest {
  @TempDir Path directory;
  private final List<LocalBroker> brokers = new ArrayList<>();

  @AfterEach
  void tearDown() {
    brokers.forEach(LocalBroker::close);
  }

  @Test
  void newAndRepairedTopicsSurviveTheLossOfOneBroker() throws Exception {
    for (BrokerSettings each : BrokerSettings.together(3)) {
      Path own = Files.createDirectory(directory.resolve("k" + brokers.size()));
      brokers.add(new LocalBroker(own, System.getProperty("java.class.path"), List.of(), each));
    }
    for (LocalBroker broker : brokers) {
      broker.awaitStart();
    }
    String addresses = brokers.stream().map(LocalBroker::address).collect(Collectors.joining(","));
    KafkaSettings settings =
        new KafkaSettings("a", "two", addresses, Map.of(), 2, Path.of("key"), 60_000, true);
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", addresses))) {
      Map<String, String> released =
          Map.of("min.insync.replicas", "2", "message.timestamp.type", "LogAppendTime");
      NewTopic old = new NewTopic(settings.actionsTopic(), 16, (short) 2).configs(released);
      admin.createTopics(List.of(old)).all().get();
    }
    int partitions = new KafkaTopics(settings, 30_000).ensureTopics();

    brokers.get(0).close();

    try (Producer<byte[], byte[]> producer =
        MessageSender.producer(settings, Map.of("max.block.ms", "60000"))) {
      for (String topic : List.of(settings.messagesTopic(), settings.actionsTopic())) {
        for (int partition = 0; partition < partitions; partition++) {
          var record = new ProducerRecord<>(topic, partition, new byte[1], new byte[1]);
          assertEquals(partition, producer.send(record).get().partition());
        }
      }
    }
  }
}
