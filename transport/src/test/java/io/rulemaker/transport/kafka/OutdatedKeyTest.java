package io.rulemaker.transport.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.transport.TestKeys;
import io.rulemaker.transport.identity.RenewedKeys;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  /** A member stores the list that it has learned, and then rejects its own heartbeats. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void restartedMemberNamesItsOwnKey(boolean revoked, @TempDir Path directory) throws Exception {
    TestKeys keys = new TestKeys(directory);
    if (revoked) {
      keys.files("b").update(list -> list.revoke(entry -> entry.node().equals("b")));
    } else {
      RenewedKeys.renewOnlyOn(keys.files("b"), keys.files("b"));
    }
    String broker = SharedBroker.get().address();

    try (WatchedMember b =
        new WatchedMember("b", "own-" + revoked, broker, Map.of(), keys.of("b"), 1)) {
      b.await(0, line -> line.startsWith(REJECTED + "this node is outdated"), "its own key");
      b.await(0, line -> line.startsWith("ISOLATED"), "the timeout of its heartbeats");
      Thread.sleep(WatchedMember.DEFAULT_LOSS_DETECTION_MS);

      assertEquals(
          List.of(),
          b.since(0).stream()
              .filter(line -> line.startsWith("LINK") && !line.startsWith(REJECTED))
              .toList(),
          "the brokers are not the cause");
    }
  }

  /** A node that was down during a renewal rejects its peers until it reads their announcements. */
  @Test
  void blamesPeerOnlyWhileRejectionsPersist(@TempDir Path directory) {
    AtomicLong nowMs = new AtomicLong();
    KeyRejections rejections = new KeyRejections(new TestKeys(directory).identity("a"), nowMs::get);
    KafkaSettings settings =
        new KafkaSettings("a", "demo", "k:9092", Map.of(), 1, Path.of("key"), 7_000, false);

    rejections.reject("b");
    nowMs.addAndGet(1_000);
    rejections.reject("b");
    assertEquals(List.of(), rejections.links(List.of("a"), settings));

    // A rejected member tries to join once per loss detection time.
    nowMs.addAndGet(7_500);
    rejections.links(List.of("a"), settings);
    rejections.reject("b");
    nowMs.addAndGet(7_500);
    assertEquals(1, rejections.links(List.of("a"), settings).size());

    nowMs.addAndGet(7_500);
    assertEquals(List.of(), rejections.links(List.of("a"), settings));
  }
}
