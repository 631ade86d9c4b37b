package io.rulemaker.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.port.ClusterLink;
import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.QueueStatistics;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberMessage.ForwardRequest;
import io.rulemaker.membership.MemberMessage.Replicate;
import io.rulemaker.membership.MemberMessage.Resign;
import io.rulemaker.membership.MemberMessage.VotePending;
import io.rulemaker.membership.Traffic;
import io.rulemaker.transport.MemberChannel.Arrival;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests which messages overtake each other on the Camel routes. */
@Timeout(60)
class LinkRoutesTest implements ClusterLink.Listener {
  private static final Message VOTE = new VotePending(65);
  private static final Message RESIGN = new Resign(65, "test");

  private final BusCodec peer = new BusCodec("b", (message, bytes) -> {});
  private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
  private final Set<byte[]> snapshots = ConcurrentHashMap.newKeySet();
  private final Semaphore bus = new Semaphore(0);
  private final List<Runnable> unconfirmed = new ArrayList<>();
  private final ClusterLink link = new CamelClusterLink("a", new Channel());
  private Consumer<Arrival> arrivals;

  /** A bus that accepts a snapshot only when the test permits it. */
  private final class Channel implements MemberChannel {
    @Override
    public void open(Consumer<Arrival> listener) {
      arrivals = listener;
    }

    @Override
    public void send(String member, byte[] body) {
      if (BusCodec.trafficOf(body) == Traffic.SNAPSHOT) {
        bus.acquireUninterruptibly();
        snapshots.add(body);
      }
      events.add(member + " " + BusCodec.trafficOf(body));
    }

    @Override
    public boolean fencesLeaders() {
      return true;
    }

    @Override
    public void lead(boolean leads) {
      events.add("leads " + leads);
    }

    @Override
    public void confirm(Runnable action) {
      unconfirmed.add(action);
    }

    @Override
    public void close() {
      events.add("closed");
    }
  }

  @Override
  public void viewed(ClusterView view) {
    events.add("view");
  }

  @Override
  public void received(String sender, Message message) {
    events.add(sender + " " + message.getClass().getSimpleName());
  }

  @Override
  public boolean isExecutor(String node) {
    return node.startsWith("x");
  }

  @BeforeEach
  void open() throws ClusterLink.LinkException {
    link.open(this);
  }

  @AfterEach
  void close() {
    bus.release(100);
    link.close();
  }

  @Test
  void sendsControlMessagesAndOtherStreamsWhileSnapshotWaits() throws InterruptedException {
    link.send("b", configuration(1));
    link.send("b", RESIGN);
    link.send("b", VOTE);
    link.send("c", RESIGN);

    assertEvents("b CONTROL", "c ORDERED");
    assertTrue(queue("bulk-out").depth() > 0);
    bus.release();
    assertEvents("b SNAPSHOT", "b ORDERED");
    assertEquals(0, queue("bulk-out").depth());
    assertEquals(2, queue("bulk-out").processed());
  }

  @Test
  void runsActionOnlyWhenBusConfirmsIt() throws InterruptedException {
    link.confirm(() -> events.add("action"));

    assertTrue(events.isEmpty());
    unconfirmed.forEach(Runnable::run);
    assertEvents("action");
  }

  @Test
  void encodesSnapshotOnceForAllFollowers() throws InterruptedException {
    Message snapshot = configuration(1);
    for (String follower : List.of("b", "c")) {
      link.send(follower, snapshot);
      link.send(follower, VOTE);
    }
    bus.release(2);

    assertEvents("b CONTROL", "c CONTROL", "b SNAPSHOT", "c SNAPSHOT");
    assertEquals(1, snapshots.size());
  }

  @Test
  void sendsQueuedMessagesBeforeLeadershipEndsOrLinkCloses() throws InterruptedException {
    bus.release(2);
    link.send("b", configuration(20_000));
    link.lead(false);
    link.send("b", configuration(20_000));
    link.close();

    assertEvents("b SNAPSHOT", "leads false", "b SNAPSHOT", "closed");
  }

  @Test
  void deliversVoteBeforeSnapshotsButKeepsOrderOfEverythingElse() throws InterruptedException {
    Message snapshot = configuration(20_000);
    List<String> expected = new ArrayList<>(Collections.nCopies(30, "b Replicate"));
    peer.prepare(RESIGN).bytes();
    peer.prepare(VOTE).bytes();
    expected.forEach(any -> receive("b", snapshot));
    receive("b", RESIGN);
    arrivals.accept(new Arrival.View(new ClusterView(2, List.of("a"))));
    receive("b", VOTE);

    expected.addAll(List.of("b Resign", "view"));
    List<String> actual = take(expected.size() + 1);
    assertTrue(actual.indexOf("b VotePending") < actual.lastIndexOf("b Replicate"), "" + actual);
    actual.remove("b VotePending");
    assertEquals(expected, actual);
  }

  @Test
  void floodFromExecutorDelaysNoOtherNode() throws InterruptedException {
    for (int i = 0; i < 2 * ExecutorThrottle.MAX_QUEUED_MESSAGES; i++) {
      receive(
          "x1", VOTE); // An executor cannot escape its quota by claiming to send control traffic.
    }
    receive("x2", new ForwardRequest(1, new Command.Query()));
    receive("b", VOTE);

    Set<String> awaited = new HashSet<>(Set.of("x2 ForwardRequest", "b VotePending"));
    while (!awaited.isEmpty()) {
      awaited.remove(events.take());
    }
    assertTrue(queue("executors").depth() > 0);
    assertTrue(queue("executors").dropped() > 0);
  }

  @Test
  void continuesAfterUnreadableMessages() throws InterruptedException {
    for (String sender : List.of("b", "x1")) {
      arrivals.accept(new Arrival.Bytes(sender, new byte[0]));
      receive(sender, RESIGN);

      assertEvents(sender + " Resign");
    }
  }

  private static Message configuration(int resources) {
    Element cib = new Element("cib");
    Element section = cib.add(new Element("configuration")).add(new Element("resources"));
    IntStream.range(0, resources).forEach(i -> section.add("primitive", "r" + i));
    return new Replicate(65, 1, 65, cib);
  }

  private void receive(String sender, Message message) {
    arrivals.accept(new Arrival.Bytes(sender, peer.prepare(message).bytes()));
  }

  private QueueStatistics queue(String name) {
    return link.queues().stream().filter(it -> it.name().equals(name)).findAny().orElseThrow();
  }

  private void assertEvents(String... expected) throws InterruptedException {
    assertEquals(List.of(expected), take(expected.length));
  }

  private List<String> take(int count) throws InterruptedException {
    List<String> taken = new ArrayList<>();
    while (taken.size() < count) {
      taken.add(events.take());
    }
    return taken;
  }
}
