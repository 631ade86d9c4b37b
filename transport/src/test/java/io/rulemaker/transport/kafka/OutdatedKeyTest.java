package io.rulemaker.transport.kafka;

import io.rulemaker.transport.TestKeys;
import io.rulemaker.transport.identity.RenewedKeys;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the diagnosis of a member that was restored with an outdated key, on a real broker. */
@Tag("system")
class OutdatedKeyTest {
  private static final String REJECTED = "LINK authentication failed: the key of ";

  @Test
  void bothMembersNameTheOutdatedKey(@TempDir Path directory) throws Exception {
    TestKeys keys = new TestKeys(directory);
    RenewedKeys.renewOnlyOn(keys.files("a"), keys.files("b"));
    String broker = SharedBroker.get().address();

    try (WatchedMember a = new WatchedMember("a", "outdated", broker, Map.of(), keys.of("a"), 1);
        WatchedMember b = new WatchedMember("b", "outdated", broker, Map.of(), keys.of("b"), 1)) {
      a.await(0, line -> line.startsWith(REJECTED + "'b' is outdated"), "the key of its peer");
      b.await(0, line -> line.startsWith(REJECTED + "this node is outdated"), "its own key");
    }
  }
}
