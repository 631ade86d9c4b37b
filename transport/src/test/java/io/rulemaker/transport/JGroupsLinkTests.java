package io.rulemaker.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestWatcher;

/**
 * Tests the JGroups link with member c in its own process, to freeze or kill it. All tests share
 * three members and must leave them in one view. Timings are printed but not asserted, because the
 * machine may be busy.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class JGroupsLinkTests {
  private final PeerGroup group;
  private final Map<String, Peer> peers = new HashMap<>();

  /** Prints the output of all members, because a failed wait shows the output of only one. */
  @RegisterExtension
  final TestWatcher diagnostics =
      new TestWatcher() {
        @Override
        public void testFailed(ExtensionContext context, Throwable cause) {
          peers.forEach((name, peer) -> System.err.println(name + ": " + peer.lastLines()));
        }
      };

  /**
   * Creates the member group.
   *
   * @param links the number of addresses per member
   */
  JGroupsLinkTests(int links) {
    group = new PeerGroup(TestKeys.temporary(), links, Set.of("c"), PeerGroup.LOSS_DETECTION_MS);
  }

  @BeforeAll
  void setUp() throws Exception {
    restart("a", "b", "c");
  }

  @AfterAll
  void tearDown() {
    group.close();
  }

  /** Starts the named members and waits until all three are in one view. */
  private void restart(String... names) throws Exception {
    Map<String, Integer> marks = new HashMap<>();
    peers.forEach((name, peer) -> marks.put(name, peer.mark()));
    for (Peer peer : group.start(names)) {
      peers.put(peer.name, peer);
      marks.put(peer.name, 0);
    }
    for (Peer peer : peers.values()) {
      peer.awaitView(marks.get(peer.name), "a", "b", "c");
    }
  }

  Peer peer(String name) {
    return peers.get(name);
  }

  private static void report(String what, long ms) {
    System.out.println(what + " was detected after " + ms + " ms");
  }

  @Test
  void detectsKilledMemberAndItsRestart() throws Exception {
    int mark = peer("a").mark();
    long killed = System.currentTimeMillis();
    peer("c").signal("KILL");
    report("The crash", peer("a").awaitView(mark, "a", "b").atMs() - killed);
    restart("c");
  }

  @Test
  void reportsQuickRestartAsMemberFailure() throws Exception {
    int mark = peer("a").mark();
    peer("c").close();
    restart("c");
    peer("a").awaitView(mark, "a", "b");
  }

  /** The timeout is longer than the test waits, so only the new instance can end the old one. */
  @Test
  void restartedCoordinatorReplacesItsPreviousInstanceAndNobodyElse() throws Exception {
    for (String name : List.of("a", "b")) { // The oldest member is the coordinator.
      peer(name).sendCommand("close");
      peer(name).await(0, "CLOSED"::equals, "the end of its shutdown");
      restart(name);
    }
    setLossDetection(600_000);
    int mark = peer("a").mark();
    long killed = System.currentTimeMillis();

    peer("c").signal("KILL");
    restart("c");

    report("The restart", System.currentTimeMillis() - killed);
    setLossDetection(PeerGroup.LOSS_DETECTION_MS);
    List<String> views =
        peer("a").since(mark).stream()
            .map(Peer.Line::text)
            .filter(line -> line.startsWith("VIEW"))
            .toList();
    assertEquals(List.of("VIEW a,b", "VIEW a,b,c"), views.stream().distinct().toList());
  }

  @Test
  void detectsGracefulLeave() throws Exception {
    int mark = peer("b").mark();
    peer("a").sendCommand("close");
    peer("b").awaitView(mark, "b", "c");
    peer("a").await(0, line -> line.equals("CLOSED"), "the end of its shutdown");
    restart("a");
  }

  @Test
  void detectsFrozenMemberAndItsRecovery() throws Exception {
    int markA = peer("a").mark();
    long stopped = System.currentTimeMillis();
    peer("c").signal("STOP");
    report("The freeze", peer("a").awaitView(markA, "a", "b").atMs() - stopped);
    markA = peer("a").mark();
    int markC = peer("c").mark();
    long continued = System.currentTimeMillis();
    peer("c").signal("CONT");
    report("The recovery", peer("a").awaitView(markA, "a", "b", "c").atMs() - continued);
    peer("c").awaitView(markC, "a", "b", "c");
  }

  @Test
  void appliesNewLossDetectionWhileConnected() throws Exception {
    setLossDetection(60_000);
    int mark = peer("a").mark();
    peer("c").signal("STOP");
    Thread.sleep(2_500); // Wait more than twice the previous timeout.
    List<Peer.Line> seen = peer("a").since(mark);
    peer("c").signal("CONT");
    setLossDetection(PeerGroup.LOSS_DETECTION_MS);

    assertEquals(List.of(), seen.stream().filter(line -> line.text().startsWith("VIEW")).toList());
    detectsFrozenMemberAndItsRecovery();
  }

  private void setLossDetection(int ms) throws Exception {
    for (Peer peer : peers.values()) {
      int mark = peer.mark();
      peer.sendCommand("timeout " + ms);
      peer.await(mark, ("TIMEOUT " + ms)::equals, "the new timeout");
    }
  }

  @Test
  void frozenMemberDoesNotBlockOthers() throws Exception {
    Peer a = peer("a");
    Peer b = peer("b");
    int markA = a.mark();
    int markB = b.mark();
    peer("c").signal("STOP");
    for (int i = 0; i < 20; i++) {
      a.sendCommand("big c 2000000"); // Overflow the socket buffers from a to c.
    }
    a.sendCommand("send b meanwhile");
    b.await(markB, line -> line.equals("GOT a meanwhile"), "the message after the big ones");
    a.awaitView(markA, "a", "b");
    b.awaitView(markB, "a", "b");
    peer("c").close();
    restart("c");
  }
}
