package io.rulemaker.scenarios;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberMessage.FullStatus;
import io.rulemaker.membership.MemberMessage.Heartbeat;
import io.rulemaker.membership.MemberMessage.HeartbeatResponse;
import io.rulemaker.membership.MemberMessage.Replicate;
import io.rulemaker.membership.MemberMessage.Report;
import io.rulemaker.membership.MemberMessage.Resync;
import io.rulemaker.membership.MemberMessage.StatusUpdate;
import io.rulemaker.membership.MemberMessage.VoteRequest;
import io.rulemaker.membership.MemberMessage.VoteResponse;
import io.rulemaker.membership.voter.Member;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.Timing;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import io.rulemaker.transport.Envelope;
import io.rulemaker.transport.WireFormat;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Bounds the messages, bytes and allocation of the member protocol. The limits depend on the number
 * of members, but not on the number of resources, unless a test states otherwise.
 */
class ProtocolCostTest implements Watcher {
  private static final WireFormat WIRE = new WireFormat();
  private static final int KIB = 1 << 10;

  private final List<Message> received = new ArrayList<>();
  private VirtualCluster cluster;

  @Override
  public void stepped(String node, MemberInput input) {
    if (input instanceof MemberInput.MessageReceived arrival && !arrival.sender().equals(node)) {
      received.add(arrival.message());
    }
  }

  /** Shares one cluster among the checks, because starting the large one takes seconds. */
  @ParameterizedTest(name = "{0} members, {1} resources")
  @CsvSource({"4, 10", "16, 300"})
  void boundsCost(int members, int resources) throws Exception {
    start(members, resources);
    assertAll(
        () -> checkIdleSecond(members),
        () -> checkStatusChange(members),
        () -> checkQuery("n00"),
        () -> checkQuery("n01"),
        () -> checkSnapshot(members * resources),
        () -> checkElection(members, resources));
  }

  private void checkIdleSecond(int members) {
    received.clear();
    long allocated = allocatedBy(() -> cluster.pass(1_000));

    assertAtMost(8 * members, received.size(), "messages of an idle second");
    assertAtMost(5 * KIB * members, bytes(received), "bytes of an idle second");
    assertAtMost(64 * KIB * members, allocated, "allocation of an idle second");
  }

  private void checkStatusChange(int members) {
    setAttribute("loads the classes");
    received.clear();
    long allocated = allocatedBy(() -> setAttribute("changed"));
    received.removeIf(it -> it instanceof Heartbeat || it instanceof HeartbeatResponse);

    assertEquals(members, received.size(), "one report, and one update for each follower");
    assertAtMost(KIB * members, bytes(received), "bytes of a status change");
    assertAtMost(20 * KIB * members, allocated, "allocation of a status change");
  }

  private void checkQuery(String node) {
    SimulatedMachine machine = cluster.machine(node);
    Member member = (Member) machine.service().productionObjects().get(0);
    MemberInput query = new MemberInput.ClientRequest(0, new Command.Query());
    machine.state();
    setAttribute("before a query on " + node);

    long allocated = allocatedBy(() -> member.step(query, machine.nowMs()));

    assertAtMost(32 * KIB, allocated, "allocation of a query on the member thread of " + node);
  }

  private void checkSnapshot(int histories) {
    received.clear();
    Message resync = new Resync(cluster.leader().state().term());
    cluster.leader().service().received("n01", resync);
    cluster.pass(10);
    FullStatus full =
        (FullStatus) received.stream().filter(FullStatus.class::isInstance).findAny().orElseThrow();

    assertEquals(
        histories, full.status().nodes().stream().mapToInt(it -> it.histories().size()).sum());
    assertAtMost(
        4L * KIB * histories, decodingAllocation(List.of(full)), "allocation of a snapshot");
  }

  /** The next candidate has missed the last update, which all of its voters have. */
  private void checkElection(int members, int resources) {
    cluster.network().cut("n00", "n01");
    setAttribute("missed by the candidate");
    cluster.machine("n00").powerOff("the test");
    received.clear();
    for (int ms = 0; ms < 5_000 && !cluster.machine("n01").service().leads(); ms++) {
      cluster.pass(1);
    }
    cluster.pass(1);
    assertEquals("n01", cluster.machine("n03").state().leader());
    received.removeIf(
        it -> it instanceof StatusUpdate || it instanceof Replicate || it instanceof Report);
    List<Message> votes =
        received.stream()
            .filter(it -> it instanceof VoteRequest || it instanceof VoteResponse)
            .toList();

    assertAtMost(400L * votes.size(), bytes(votes), "bytes of the votes");
    assertAtMost(members * (members + 20L), received.size(), "messages of an election");
    // One status is fetched. Each follower receives the node states and the event history again.
    long limit = 800L * members * resources + 8L * KIB * members;
    assertAtMost(limit, bytes(received), "bytes of an election");
    assertAtMost(5 * limit, decodingAllocation(received), "allocation of an election");
  }

  private void start(int members, int resources) throws CibException {
    Element cib =
        CibReader.parse(
            """
        <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration>
          <crm_config><cluster_property_set id="o">
            <nvpair id="o1" name="stonith-enabled" value="false"/>
          </cluster_property_set></crm_config>
          <nodes/><resources/><constraints/>
        </configuration><status/></cib>
        """,
            "the test");
    for (int i = 0; i < resources; i++) {
      cib.child("configuration")
          .child("resources")
          .add("primitive", "r" + i)
          .set("class", "ocf")
          .set("provider", "heartbeat")
          .set("type", "Dummy");
    }
    Set<String> names = new TreeSet<>();
    IntStream.range(0, members).forEach(i -> names.add("n%02d".formatted(i)));
    QuorumCounter.Settings quorum = QuorumCounter.Settings.majorityOf(names);
    RandomChoices fixed = new RandomChoices.None(new Timing(10, 10, 50, 1_000, -1));
    cluster = new VirtualCluster(quorum, PolicySet.builtIn(), cib, 1_767_225_600_000L, fixed, null);
    names.forEach(name -> cluster.boot(cluster.machine(name)));
    cluster.pass(30_000);
    assertTrue(cluster.machine("n00").state().settled());
    assertEquals("n00", cluster.leader().name());
    cluster.watch(this);
  }

  /** Sets a private attribute, which causes no decision. */
  private void setAttribute(String value) {
    cluster.machine("n02").service().happened(new Event.AttributeChanged("n02", "x", value, true));
    cluster.pass(1);
  }

  private static byte[] encode(Message message) {
    return WIRE.write(new Envelope("n00", 1, message));
  }

  private static long bytes(List<Message> messages) {
    return messages.stream().mapToLong(message -> encode(message).length).sum();
  }

  private static long decodingAllocation(List<Message> messages) {
    List<byte[]> encoded = messages.stream().map(ProtocolCostTest::encode).toList();
    Runnable decode = () -> encoded.forEach(each -> assertDoesNotThrow(() -> WIRE.read(each)));
    decode.run(); // Jackson creates its deserializers on first use.
    return allocatedBy(decode);
  }

  private static long allocatedBy(Runnable work) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    work.run();
    return threads.getCurrentThreadAllocatedBytes() - before;
  }

  private static void assertAtMost(long limit, long actual, String what) {
    assertTrue(actual > 0 && actual <= limit, what + ": " + actual + ", expected 1 to " + limit);
  }
}
