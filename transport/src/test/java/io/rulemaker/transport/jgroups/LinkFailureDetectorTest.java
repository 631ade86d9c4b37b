package io.rulemaker.transport.jgroups;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.jgroups.Address;
import org.jgroups.util.Util;
import org.junit.jupiter.api.Test;

class LinkFailureDetectorTest {
  private static final long SILENCE_MS = 700;

  private final Address s2 = Util.createRandomAddress("s2");
  private final LinkFailureDetector watch = new LinkFailureDetector(SILENCE_MS);
  private long nowMs = 10_000;

  LinkFailureDetectorTest() {
    watch.watch(Map.of(s2, 2), nowMs);
  }

  /** Advances time while packets arrive on the given links only. */
  private List<LinkFailureDetector.Link> pass(long ms, int... links) {
    List<LinkFailureDetector.Link> silent = List.of();
    for (long end = nowMs + ms; nowMs < end; ) {
      nowMs += 100;
      for (int link : links) {
        watch.recordArrival(s2, link, nowMs);
      }
      silent = watch.checkLinks(nowMs);
    }
    return silent;
  }

  @Test
  void marksSilentLinkDownWhileAnotherLinkDeliversPackets() {
    assertEquals(List.of(), pass(700, 0));
    assertTrue(watch.isUp(s2, 1));
    long downMs = nowMs + 100;
    assertEquals(List.of(new LinkFailureDetector.Link(s2, 1, false, downMs)), pass(100, 0));
    assertFalse(watch.isUp(s2, 1));
    assertEquals(List.of(new LinkFailureDetector.Link(s2, 1, false, downMs)), pass(5_000, 0));
    long upMs = nowMs + 100;
    assertEquals(List.of(), pass(100, 0, 1));
    assertEquals(
        List.of(
            new LinkFailureDetector.Link(s2, 0, true, 10_000),
            new LinkFailureDetector.Link(s2, 1, true, upMs)),
        watch.links());
  }

  @Test
  void marksNoLinkDownWhenAllLinksAreSilent() {
    pass(500, 0, 1);
    assertEquals(List.of(), pass(5_000));
    assertTrue(watch.isUp(s2, 0) && watch.isUp(s2, 1));
  }

  @Test
  void ignoresSilenceCausedByLocalProcessPause() {
    pass(500, 0, 1);
    nowMs += 5_000;
    watch.recordArrival(s2, 0, nowMs); // Packets on the other link have not been read yet.
    assertEquals(List.of(), watch.checkLinks(nowMs));
    assertEquals(List.of(), pass(500, 0));
  }

  @Test
  void reportsNoLinksForUnwatchedMember() {
    watch.watch(Map.of(), nowMs);
    watch.recordArrival(s2, 0, nowMs);
    assertEquals(List.of(), watch.checkLinks(nowMs));
    assertFalse(watch.isUp(s2, 0));
    assertEquals(List.of(), watch.links());
  }

  @Test
  void watchesAllLinksOfMemberWhoseAddressesAreLearnedLate() {
    Address executor = Util.createRandomAddress("e1");
    watch.watch(Map.of(executor, 1), nowMs);
    watch.watch(Map.of(executor, 2), nowMs);

    nowMs += SILENCE_MS + 1;
    watch.recordArrival(executor, 1, nowMs);
    watch.checkLinks(nowMs);

    assertFalse(watch.isUp(executor, 0));
    assertTrue(watch.isUp(executor, 1));
  }
}
