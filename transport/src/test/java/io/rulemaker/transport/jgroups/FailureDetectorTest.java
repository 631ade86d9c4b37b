package io.rulemaker.transport.jgroups;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.port.NearMiss;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.scheduler.config.LossDetection;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the detector on a virtual clock, against a peer that only answers requests. */
class FailureDetectorTest implements FailureDetector.Peer, FailureDetector.Datagrams {
  private static final long PAIR = 42;
  private static final InetSocketAddress ADDRESS = InetSocketAddress.createUnresolved("b", 7800);

  private final List<NearMiss> misses = new ArrayList<>();
  private final List<Integer> reconnects = new ArrayList<>();
  private final List<Heartbeat> sent = new ArrayList<>();
  private final List<InetSocketAddress> destinations = new ArrayList<>();
  private FailureDetector detector;
  private FailureDetector.Watch watch;
  private boolean[] udp;
  private boolean[] tcp;
  private long nowMs;
  private long lastAnswerMs;
  private long lostMs = -1;
  private int interfaceMtu;
  private IntPredicate passes = bytes -> true;

  private void start(int lossDetectionMs, int links) {
    detector =
        new FailureDetector(lossDetectionMs, misses::add, () -> {}, () -> nowMs, Runnable::run);
    List<String> addresses = IntStream.range(0, links).mapToObj(i -> "b" + i + ":7800").toList();
    watch = detector.watch("b", PAIR, addresses, this);
    udp = new boolean[links];
    tcp = new boolean[links];
    for (int link = 0; link < links; link++) {
      watch.setDestination(link, ADDRESS);
      setLink(link, true);
    }
    run(2_000);
  }

  private void setLink(int link, boolean works) {
    udp[link] = works;
    tcp[link] = works;
  }

  /** Checks at the times that the detector asks for, as its thread does. */
  private void run(long durationMs) {
    for (long endMs = nowMs + durationMs; nowMs < endMs; ) {
      nowMs = Math.min(endMs, nowMs + detector.check(this));
    }
  }

  private void receive(Heartbeat heartbeat) {
    detector.receive(heartbeat, ADDRESS, "b"::equals, this);
  }

  @Override
  public void send(String node, InetSocketAddress destination, Heartbeat heartbeat) {
    sent.add(heartbeat);
    destinations.add(destination);
    if (!heartbeat.response() && udp[heartbeat.link()] && passes.test(heartbeat.probeBytes())) {
      lastAnswerMs = nowMs;
      receive(heartbeat.toResponse());
    }
  }

  @Override
  public int interfaceMtu(int link) {
    return interfaceMtu;
  }

  @Override
  public void requestHeartbeat() {
    for (int link = 0; link < tcp.length; link++) {
      if (tcp[link]) {
        lastAnswerMs = nowMs;
        watch.dataReceived(link);
        watch.messageReceived();
      }
    }
  }

  @Override
  public void reconnect(int link) {
    reconnects.add(link);
  }

  @Override
  public void lost() {
    lostMs = lostMs < 0 ? nowMs : lostMs;
  }

  /** Returns the time from the last answer to the loss: one heartbeat interval and the timeout. */
  private static long detectionMs(int timeoutMs) {
    return (timeoutMs - new LossDetection(timeoutMs).toleratedMs()) / 4 + timeoutMs;
  }

  private void assertNotLost() {
    assertEquals(-1, lostMs, "the time at which the peer was lost");
  }

  private List<Boolean> linksUp() {
    return detector.links().stream().map(PeerLink::up).toList();
  }

  private List<Integer> pathMtus() {
    return detector.links().stream().map(PeerLink::pathMtu).toList();
  }

  @ParameterizedTest
  @CsvSource({"1500,1400", "1500,1499", "1500,576", "9000,1500", "9000,8999", "65535,1280"})
  void reportsPathMtuUntilThePathIsRepaired(int fullBytes, int limitBytes) {
    interfaceMtu = fullBytes;
    start(7_000, 1);
    assertEquals(List.of(), pathMtus());

    passes = bytes -> bytes <= limitBytes;
    run(15_000);
    assertEquals(List.of(limitBytes), pathMtus());

    passes = bytes -> true;
    run(15_000);
    assertEquals(List.of(), pathMtus());
    assertNotLost();
  }

  @Test
  void reportsBlockedUdpUntilThePortIsOpened() {
    start(7_000, 1);

    udp[0] = false;
    run(15_000);
    assertEquals(List.of(true), detector.links().stream().map(PeerLink::udpBlocked).toList());

    udp[0] = true;
    run(15_000);
    assertEquals(List.of(), detector.links());
    assertNotLost();
  }

  @Test
  void neitherRandomLossNorOutageLooksLikeBlackHole() {
    interfaceMtu = 1_500;
    start(7_000, 1);
    Random random = new Random(1);
    passes = bytes -> random.nextInt(5) > 0;
    for (int second = 0; second < 3_600; second++) {
      setLink(0, second % 23 > 4);
      run(1_000);
      assertEquals(List.of(), pathMtus());
    }
  }

  @Test
  void stalledConnectionStartsTheMtuSearchAtOnce() {
    interfaceMtu = 1_500;
    start(7_000, 1);
    passes = bytes -> bytes <= 900;
    tcp[0] = false;
    run(6_000);

    assertEquals(List.of(900), pathMtus());
  }

  @ParameterizedTest
  @ValueSource(ints = {300, 1_000, 2_999, 7_000, 60_000})
  void losesPeerExactlyOneTimeoutAfterItsFirstMissedHeartbeat(int timeoutMs) {
    start(timeoutMs, 1);
    setLink(0, false);
    run(2L * timeoutMs);

    assertEquals(lastAnswerMs + detectionMs(timeoutMs), lostMs);
    setLink(0, true);
    run(timeoutMs);
    assertEquals(List.of(), misses, "a loss is no near miss");
  }

  @ParameterizedTest
  @ValueSource(ints = {300, 1_000, 2_999, 3_000, 7_000, 60_000})
  void toleratesPromisedDisturbanceAtAnyPhaseAndReportsItOnce(int timeoutMs) {
    start(timeoutMs, 1);
    LossDetection timeout = new LossDetection(timeoutMs);
    for (int i = 1; i <= 100; i++) {
      setLink(0, false);
      run(timeout.toleratedMs());
      udp[0] = true;
      run(timeout.leaseMs()); // TCP is still in its backoff.
      tcp[0] = true;
      run(2_000 + i);

      assertNotLost();
      assertEquals(i, misses.size());
    }
    assertTrue(misses.stream().allMatch(miss -> miss.localStallMs() == 0), misses::toString);
  }

  @Test
  void doesNotReportShortSilence() {
    start(7_000, 1);
    setLink(0, false);
    run(3_000);
    setLink(0, true);
    run(2_000);

    assertEquals(List.of(), misses);
  }

  @Test
  void doesNotBlamePeerForLocalStall() {
    start(7_000, 1);
    setLink(0, false);
    nowMs += 20_000;
    run(500);
    setLink(0, true);
    run(500);

    assertNotLost();
    assertEquals(List.of(), reconnects);
    assertEquals(List.of(new NearMiss("b", 20_750, 20_000)), misses);
  }

  @Test
  void attributesStallThatAnotherThreadNoticesFirst() {
    start(7_000, 1);
    nowMs += 6_000;
    watch.messageReceived();
    run(1_000);

    assertEquals(List.of(new NearMiss("b", 6_250, 6_000)), misses);
  }

  @Test
  void replacesConnectionThatStaysSilentAfterDatagramsResume() {
    start(7_000, 1);
    setLink(0, false);
    run(6_000);
    assertEquals(List.of(), reconnects, "the peer may only be paused");

    udp[0] = true;
    run(500);
    assertEquals(List.of(0), reconnects);
    run(1_000);
    assertEquals(List.of(0), reconnects, "the new connection needs time");
  }

  @Test
  void keepsConnectionThatResumesWithTheDatagrams() {
    start(7_000, 1);
    setLink(0, false);
    run(6_000);
    udp[0] = true;
    run(100);
    watch.dataReceived(0);
    setLink(0, true);
    run(5_000);

    assertEquals(List.of(), reconnects);
  }

  @Test
  void losesPeerThatOnlyAnswersDatagrams() {
    start(7_000, 1);
    watch.messageReceived();
    long silentSinceMs = nowMs;
    tcp[0] = false;
    run(20_000);

    assertEquals(silentSinceMs + new LossDetection(7_000).responseTimeoutMs(), lostMs);
  }

  @Test
  void worksWithoutDatagramsAndThenReconnectsEarly() {
    start(7_000, 1);
    udp[0] = false;
    run(60_000);
    assertEquals(List.of(), reconnects);

    tcp[0] = false;
    run(2_000);
    assertEquals(List.of(0), reconnects);
    run(4_000);
    tcp[0] = true;
    run(10_000);
    assertNotLost();
  }

  @Test
  void replayedForeignAndOneWayDatagramsAreNoSignOfLife() {
    start(7_000, 1);
    Heartbeat answered = sent.get(sent.size() - 1);
    setLink(0, false);
    for (int i = 0; i < 100; i++) {
      run(100);
      Heartbeat latest = sent.get(sent.size() - 1);
      receive(answered.toResponse());
      receive(new Heartbeat(PAIR + 1, 0, /* response= */ true, nowMs));
      detector.receive(latest.toResponse(), ADDRESS, node -> false, this);
      receive(new Heartbeat(PAIR, 0, /* response= */ false, i));
    }

    assertEquals(lastAnswerMs + detectionMs(7_000), lostMs);
  }

  @Test
  void answersEachRequestOnceAndLearnsAddressOfExecutorFromIt() {
    start(7_000, 1);
    watch.close();
    detector.watch("x", PAIR, List.of("x:7800"), this);
    InetSocketAddress executor = InetSocketAddress.createUnresolved("x", 40_000);
    Heartbeat request = new Heartbeat(PAIR, 0, /* response= */ false, 5);
    sent.clear();
    destinations.clear();

    detector.receive(request, executor, "x"::equals, this);
    detector.receive(request, ADDRESS, "x"::equals, this);
    assertEquals(List.of(request.toResponse()), sent);
    run(1);
    assertEquals(List.of(executor, executor), destinations);
  }

  @Test
  void newInstanceReplacesOnlySilentOne() {
    start(7_000, 1);
    watch.otherInstanceSeen();
    assertFalse(watch.isLost());

    setLink(0, false);
    run(1_000);
    watch.otherInstanceSeen();
    assertEquals(nowMs, lostMs);
    assertTrue(watch.isLost());
  }

  @Test
  void shorterTimeoutDoesNotApplyToEarlierSilence() {
    start(60_000, 1);
    setLink(0, false);
    run(900);
    detector.setLossDetection(300);
    run(200);
    setLink(0, true);
    run(2_000);
    assertNotLost();

    setLink(0, false);
    run(1_000);
    assertEquals(lastAnswerMs + detectionMs(300), lostMs);
  }

  @Test
  void reportsLinkDownOnlyWhileAnotherWorks() {
    start(1_000, 2);
    setLink(1, false);
    run(900);
    assertEquals(List.of(true, true), linksUp());
    run(5_000);
    assertEquals(List.of(true, false), linksUp());
    assertTrue(reconnects.contains(1) && !reconnects.contains(0), reconnects::toString);

    udp[1] = true;
    run(1_000);
    assertEquals(List.of(true, false), linksUp(), "the link cannot carry messages");
    tcp[1] = true;
    run(1_000);
    assertEquals(List.of(true, true), linksUp());
    assertNotLost();
    assertEquals(List.of(), misses);

    setLink(0, false);
    setLink(1, false);
    run(5_000);
    assertEquals(List.of(true, true), linksUp());
  }

  @Test
  void strideReducesHeartbeatsButNotTheTolerance() {
    start(3_000, 1);
    watch.setStride(100);
    sent.clear();
    run(10_000);
    assertEquals(10, sent.size(), "one in each third of the timeout");
    assertEquals(List.of(), misses);
    assertEquals(List.of(), reconnects);

    for (int i = 0; i < 100; i++) {
      setLink(0, false);
      run(2_700);
      setLink(0, true);
      run(2_000 + 13 * i);
    }
    assertNotLost();

    setLink(0, false);
    run(10_000);
    assertEquals(lastAnswerMs + 1_000 + 3_000, lostMs);
  }

  @Test
  void strideDoesNotHideStalledConnection() {
    start(3_000, 1);
    watch.setStride(4);
    tcp[0] = false;
    run(3_000);
    assertFalse(reconnects.isEmpty());
  }

  @Test
  void keepsSlowConnectionWhileDatagramsAreSlowToo() {
    start(3_000, 1);
    setLink(0, false);
    run(250);
    for (int round = 1; round <= 40; round++) {
      run(250);
      receive(sent.get(sent.size() - 2).toResponse());
      if (round % 7 == 0) {
        watch.dataReceived(0);
        watch.messageReceived();
      }
    }
    assertEquals(List.of(), reconnects);
    assertNotLost();
  }
}
