package io.rulemaker.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.common.PrivateFiles;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.scheduler.config.LossDetection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a service whose {@code node.yaml} has a key of an earlier release. */
@Timeout(240)
@Tag("system")
class MigratedNodeFileTest {
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void newClusterKeepsItsLossDetectionTime(boolean hasConfiguration) throws Exception {
    TestNode node = new TestNode("s1", directory);
    node.initAlone();
    Files.writeString(node.config(), "loss-detection: 9s\n", StandardOpenOption.APPEND);
    if (!hasConfiguration) {
      PrivateFiles.delete(node.data().resolve("cib"));
    }

    node.start();
    try {
      Reply.State state = node.state();
      while (state == null || state.leader() == null || !state.settled()) {
        assertTrue(node.runs(), node::logged);
        Thread.sleep(200);
        state = node.state();
      }
      assertEquals("9s", ClusterProperties.of(state.cib(), 0).value(LossDetection.PROPERTY));
      assertTrue(node.logged().contains("Removed 'loss-detection: 9s'"), node::logged);
      assertFalse(Files.readString(node.config()).contains("loss-detection"));
    } finally {
      node.kill();
    }
  }
}
