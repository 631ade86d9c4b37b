package io.rulemaker.transport.jgroups;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.transport.Loopback;
import io.rulemaker.transport.TestKeys;
import io.rulemaker.transport.identity.NodeIdentity;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.PhysicalAddress;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jgroups.ViewId;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.stack.Protocol;
import org.jgroups.stack.ProtocolStack;
import org.jgroups.util.MessageBatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests merge announcements. Unless a test specifies otherwise, there are two configured members
 * and a new member that is not in their configuration.
 */
@Tag("system")
class AdaptiveMergeTest {
  private static final int LOSS_DETECTION_MS = 1_000;
  private static final long TIMEOUT_MS = 60_000;

  /** The time to wait for frequent announcements to end after a view change, in ms. */
  private static final long SETTLE_MS = 6_000;

  private static final long WATCH_MS = 3_000;

  @TempDir Path dir;

  private final List<JChannel> nodes = new ArrayList<>();
  private final TestStacks stacks = new TestStacks();
  private final AtomicInteger probes = new AtomicInteger();
  private final Gate newcomer = new Gate();
  private final List<InetSocketAddress> addresses = new ArrayList<>();
  private NodeIdentity key;

  /** A protocol layer that counts discovery and merge messages and can isolate its node. */
  private final class Gate extends Protocol {
    private final short discovery = ClassConfigurator.getProtocolId(TCPPING.class);
    private final short merge = ClassConfigurator.getProtocolId(MERGE3.class);
    volatile boolean isolated;

    @Override
    public Object down(Message message) {
      if (message.getHeader(discovery) != null || message.getHeader(merge) != null) {
        probes.incrementAndGet();
      }
      return isolated ? null : down_prot.down(message);
    }

    @Override
    public Object up(Message message) {
      return isolated ? null : up_prot.up(message);
    }

    @Override
    public void up(MessageBatch batch) {
      if (!isolated) {
        up_prot.up(batch);
      }
    }
  }

  /** Discards the failure detector's reports, which it repeats. */
  private static final class DelayedExclusion extends Protocol {
    volatile boolean delayed = true;

    @Override
    public Object up(Event event) {
      return delayed && event.getType() == Event.SUSPECT ? null : up_prot.up(event);
    }
  }

  @AfterEach
  void tearDown() {
    // A leaving member waits up to the loss detection time for the coordinator.
    nodes.forEach(node -> JGroupsStack.setLossDetection(node, LOSS_DETECTION_MS));
    stacks.close();
  }

  @Test
  void suppressesMergeProbesUntilAnotherPartitionIsSeen() throws Exception {
    start();
    await("a complete view", () -> sizes().equals(List.of(3, 3, 3)));
    Thread.sleep(SETTLE_MS);
    int before = probes.get();
    Thread.sleep(WATCH_MS);
    int made = probes.get() - before;
    // Allow for one announcement per member; with a member missing there would be six.
    assertTrue(made <= 30, () -> made + "  discovery messages although no member is missing");

    newcomer.isolated = true;
    await("partitioned views", () -> sizes().equals(List.of(2, 2, 1)));
    // The members stop announcing frequently, because none of their configured peers is missing.
    Thread.sleep(SETTLE_MS);
    newcomer.isolated = false;
    await("a complete view", () -> sizes().equals(List.of(3, 3, 3)));
  }

  /**
   * A coordinator can receive a merged view twice: from the merge leader, and in the broadcast of
   * another participant. It must keep looking for other partitions after that.
   */
  @Test
  void coordinatorStillMergesAfterReceivingViewTwice() throws Exception {
    start();
    // With this timeout, the excluded member keeps its view and cannot lead the merge itself.
    nodes.forEach(node -> JGroupsStack.setLossDetection(node, 2 * (int) TIMEOUT_MS));
    await("a common view", this::haveCommonView);
    List<Address> members = nodes.get(0).getView().getMembers();
    GMS coordinator = protocol(members.get(0), GMS.class);
    Gate excluded = protocol(members.get(2), Gate.class);
    excluded.isolated = true;
    // JGroups discards a suspicion during a merge, which ends after its view is installed.
    await(
        "the end of the merge",
        () -> !coordinator.isMergeInProgress() && !coordinator.isViewHandlerSuspended());
    coordinator.up(new Event(Event.SUSPECT, List.of(members.get(2))));
    await("the exclusion", () -> coordinator.view().size() == 2);

    coordinator.castViewChangeAndSendJoinRsps(coordinator.view(), null, List.of(), null, null);
    excluded.isolated = false;

    await("the merge", this::haveCommonView);
  }

  @Test
  void nodeThatMergeOmitsStaysConnectedUnlessItHasFailed() throws Exception {
    start();
    // With this timeout, only a merge can remove a node from a view.
    nodes.forEach(node -> JGroupsStack.setLossDetection(node, 2 * (int) TIMEOUT_MS));
    await("a common view", this::haveCommonView);
    MergeGrace grace = protocol(nodes.get(0).getAddress(), MergeGrace.class);
    List<Integer> connectedWhileOmitted = new CopyOnWriteArrayList<>();
    nodes
        .get(0)
        .setReceiver(
            new Receiver() {
              @Override
              public void viewAccepted(View view) {
                if (view.size() == 2) {
                  connectedWhileOmitted.add(grace.members().size());
                }
              }
            });

    newcomer.isolated = true;
    await(
        "a merge that omits the newcomer",
        () -> {
          requestMergeOfOutdatedViews();
          return !connectedWhileOmitted.isEmpty();
        });

    assertEquals(3, connectedWhileOmitted.get(0));
    JGroupsStack.setLossDetection(nodes.get(0), 3 * LOSS_DETECTION_MS);
    await("the end of the grace period", () -> grace.members().size() == 2);
    newcomer.isolated = false;
    await("the merge", () -> haveCommonView() && grace.members().size() == 3);
  }

  /**
   * If the other members stall, the discovery of a restarted node times out, so it starts in its
   * own view while theirs still lists its previous instance.
   */
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void restartedNodeThatMissedDiscoveryMergesLastWithoutSplittingTheOthers(int seniority)
      throws Exception {
    start(3, 3);
    // With this timeout, only the new instance can end the previous one.
    nodes.forEach(node -> JGroupsStack.setLossDetection(node, 2 * (int) TIMEOUT_MS));
    await("a common view", this::haveCommonView);
    List<Address> survivors = new ArrayList<>(nodes.get(0).getView().getMembers());
    int index = indexOf(survivors.remove(seniority));
    List<List<Address>> views = new CopyOnWriteArrayList<>();
    JChannel survivor = nodes.get(indexOf(survivors.get(0)));
    survivor.setReceiver(
        new Receiver() {
          @Override
          public void viewAccepted(View view) {
            views.add(view.getMembers());
          }
        });
    DelayedExclusion exclusion = new DelayedExclusion();
    survivor.getProtocolStack().insertProtocol(exclusion, ProtocolStack.Position.BELOW, GMS.class);

    JChannel previous = nodes.get(index);
    protocol(previous.getAddress(), Gate.class).isolated = true;
    JGroupsStack.setLossDetection(previous, LOSS_DETECTION_MS);
    previous.close();
    Gate gate = new Gate();
    gate.isolated = true;
    nodes.set(index, connect(index, 3, gate));
    gate.isolated = false;
    Thread.sleep(WATCH_MS); // Long enough for the views to be collected for a merge.
    exclusion.delayed = false;

    await("the merge", () -> haveCommonView() && views.contains(survivor.getView().getMembers()));
    List<Address> merged = List.of(survivors.get(0), survivors.get(1), nodes.get(index).address());
    assertEquals(List.of(survivors, merged), views.stream().distinct().toList());
  }

  /**
   * Asks the members to merge the views that they had before they met. JGroups ignores the request
   * while another merge is running.
   */
  private void requestMergeOfOutdatedViews() {
    for (JChannel receiver : nodes.subList(0, 2)) {
      Map<Address, View> outdated = new HashMap<>();
      for (JChannel node : nodes.subList(0, 2)) {
        outdated.put(node.getAddress(), View.create(node.getAddress(), 0, node.getAddress()));
      }
      protocol(receiver.getAddress(), GMS.class).up(new Event(Event.MERGE, outdated));
    }
  }

  @Test
  void missingMemberAndOutdatedViewCostLinearNumberOfMessages() throws Exception {
    int running = 7;
    start(running, running + 1);
    await("a common view", () -> sizes().stream().allMatch(size -> size == running));
    Thread.sleep(SETTLE_MS);

    long begin = System.currentTimeMillis();
    int before = probes.get();
    receiveOutdatedAnnouncement();
    Thread.sleep(WATCH_MS);
    int sent = probes.get() - before;

    // The coordinator announces itself at most every 250 ms, and the others every 10 s.
    long elapsedMs = System.currentTimeMillis() - begin;
    long announcements = 1 + elapsedMs / 250 + (1 + elapsedMs / 10_000) * running;
    long limit = announcements * 4 * running;
    assertTrue(sent > 0 && sent <= limit, () -> sent + " messages; expected 1 to " + limit);
  }

  /** Delivers an announcement from before the last view change to every node. */
  private void receiveOutdatedAnnouncement() {
    JChannel sender = nodes.get(1);
    ViewId outdated = new ViewId(sender.getView().getCoord(), 0);
    PhysicalAddress where = sender.getProtocolStack().getTransport().localPhysicalAddress();
    for (JChannel node : nodes) {
      protocol(node.getAddress(), AdaptiveMerge.class)
          .addInfo(sender.getAddress(), outdated, sender.getName(), where);
    }
  }

  private boolean haveCommonView() {
    View first = nodes.get(0).getView();
    return first.size() == 3 && nodes.stream().map(JChannel::getView).allMatch(first::equals);
  }

  private <T extends Protocol> T protocol(Address member, Class<T> type) {
    return nodes.get(indexOf(member)).getProtocolStack().findProtocol(type);
  }

  private int indexOf(Address member) {
    return nodes.stream().map(JChannel::getAddress).toList().indexOf(member);
  }

  private void start() throws Exception {
    start(3, 2);
  }

  /** Starts nodes, of which the first {@code configured} are in the member list. */
  private void start(int running, int configured) throws Exception {
    key = new TestKeys(dir).identity("a");
    for (List<String> text : Loopback.free(Math.max(running, configured), 1)) {
      addresses.addAll(Addresses.parse("address", text));
    }
    for (int i = 0; i < running; i++) {
      nodes.add(connect(i, configured, i == 2 ? newcomer : new Gate()));
    }
  }

  private JChannel connect(int index, int configured, Gate gate) throws Exception {
    JChannel channel =
        stacks.channel(
            "n" + index,
            addresses.get(index),
            addresses.subList(0, configured),
            IntStream.range(0, configured).mapToObj(n -> "n" + n).collect(Collectors.toSet()),
            key,
            LOSS_DETECTION_MS);
    channel.getProtocolStack().insertProtocol(gate, ProtocolStack.Position.ABOVE, FanOut.class);
    return channel.connect("apart");
  }

  private List<Integer> sizes() {
    return nodes.stream().map(node -> node.getView().size()).toList();
  }

  private static void await(String what, BooleanSupplier condition) throws InterruptedException {
    long deadline = System.currentTimeMillis() + TIMEOUT_MS;
    while (!condition.getAsBoolean()) {
      assertTrue(System.currentTimeMillis() < deadline, () -> "Timed out waiting for " + what);
      Thread.sleep(20);
    }
  }
}
