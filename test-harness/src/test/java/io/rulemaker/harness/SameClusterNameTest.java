package io.rulemaker.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.fixtures.ChildJvm;
import io.rulemaker.fixtures.LocalBroker;
import io.rulemaker.harness.lab.cluster.ClusterKeys;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.config.NodeConfigReader;
import io.rulemaker.transport.MemberChannel;
import io.rulemaker.transport.MemberChannel.Arrival;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests clusters that have the same name and share a Kafka broker. */
@Tag("system")
@Timeout(300)
class SameClusterNameTest {
  @TempDir Path directory;
  private final BlockingQueue<String> outcomes = new LinkedBlockingQueue<>();

  @Test
  void leadersDoNotDeposeEachOther() throws Exception {
    try (LocalBroker broker = new LocalBroker(directory, ChildJvm.testClassPath());
        MemberChannel byDefault = lead(broker, "");
        MemberChannel first = lead(broker, ", cluster-id: '0000000000000001'");
        MemberChannel second = lead(broker, ", cluster-id: '0000000000000002'")) {
      for (MemberChannel leader : List.of(byDefault, first, second)) {
        assertLeads(leader);
      }
    }
  }

  private MemberChannel lead(LocalBroker broker, String idSetting) throws Exception {
    ClusterKeys keys = new ClusterKeys(Files.createTempDirectory(directory, "keys"));
    keys.create(List.of("a"), List.of());
    String yaml =
        """
        node: a
        cluster: demo
        members: [a]
        bus: {kafka: {bootstrap: '%s', replication: 1%s}}
        """
            .formatted(broker.address(), idSetting);
    NodeConfig config =
        NodeConfigReader.parse(keys.of("a").key().resolveSibling("node.yaml"), yaml);
    MemberChannel channel = config.bus().channel(config);
    channel.setLossDetection(30_000);
    CountDownLatch connected = new CountDownLatch(1);
    channel.open(
        arrival -> {
          if (arrival instanceof Arrival.Outranked outranked) {
            outcomes.add(outranked.why());
          } else if (arrival instanceof Arrival.View view && !view.view().cutOff()) {
            connected.countDown();
          }
        });
    connected.await();
    channel.lead(true);
    assertLeads(channel);
    return channel;
  }

  private void assertLeads(MemberChannel channel) throws InterruptedException {
    channel.confirm(() -> outcomes.add("confirmed"));
    assertEquals("confirmed", outcomes.take());
  }
}
