package io.rulemaker.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests message delivery between connected members, with one and two addresses per member. */
class JGroupsDeliveryTest {
  /** Keeps a busy host from excluding a member, which would drop the messages to that member. */
  private static final int LOSS_DETECTION_MS = 60_000;

  private static PeerGroup group(int links) {
    return new PeerGroup(TestKeys.temporary(), links, Set.of(), LOSS_DETECTION_MS);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void preservesMessageOrderPerSender(int links) throws Exception {
    int count = 2_000;
    List<String> expected = IntStream.range(0, count).mapToObj(i -> "GOT b burst " + i).toList();
    try (PeerGroup group = group(links)) {
      List<Peer> peers = group.start("a", "b", "c");
      peers.get(1).sendCommand("burst " + count);
      for (Peer peer : peers) {
        peer.await(0, expected.get(count - 1)::equals, "the end of the burst");
        List<String> lines = peer.since(0).stream().map(Peer.Line::text).toList();
        assertEquals(expected, lines.stream().filter(line -> line.startsWith("GOT b")).toList());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void deliversLargeMessages(int links) throws Exception {
    try (PeerGroup group = group(links)) {
      List<Peer> peers = group.start("a", "b", "c");
      peers.get(0).sendCommand("big c 2000000");
      peers.get(2).await(0, "GOT a 2000000 characters"::equals, "a big message");
    }
  }
}
