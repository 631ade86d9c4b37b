package io.rulemaker.fencing.sbd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SbdVerifierTest {
  private static final SbdDisk A = disk("a", 10);
  private static final SbdDisk B = disk("b", 10);
  private static final List<String> ONE = List.of("/dev/a");
  private static final List<String> THREE = List.of("/dev/a", "/dev/b", "/dev/c");

  private static SbdDisk disk(String uuid, int msgwaitSeconds) {
    return new SbdDisk("/dev/" + uuid, uuid, 5, msgwaitSeconds, Map.of("n1", 0, "n2", 1));
  }

  private static SbdDaemon daemon(Map<String, Integer> slots) {
    return new SbdDaemon(ProcessHandle.current(), Path.of("/dev/watchdog"), slots);
  }

  private static void assertRejected(
      String reason, List<String> paths, List<SbdDisk> readable, SbdDaemon daemon) {
    SbdReport report = SbdVerifier.verify("n1", paths, readable, daemon);
    assertInstanceOf(SbdReport.Unprotected.class, report);
    assertTrue(report.encode().contains(reason), report.encode());
  }

  @Test
  void acceptsDaemonThatWatchesMajorityOfDisks() {
    assertEquals(
        new SbdReport.Watching("n1", List.of("a", "b"), 10),
        SbdVerifier.verify("n1", THREE, List.of(A, B), daemon(Map.of("a", 0, "b", 0))));
  }

  @Test
  void rejectsDaemonWithoutWatchdog() {
    SbdDaemon daemon = new SbdDaemon(ProcessHandle.current(), null, Map.of("a", 0));
    assertRejected("without a watchdog", ONE, List.of(A), daemon);
  }

  @Test
  void rejectsDaemonThatWatchesOtherDisks() {
    assertRejected("same disks", ONE, List.of(A), daemon(Map.of("b", 0)));
    assertRejected("same disks", ONE, List.of(A), daemon(Map.of("a", 0, "b", 0)));
    assertRejected("same disks", THREE, List.of(A, B), daemon(Map.of("a", 0)));
  }

  @Test
  void rejectsDeviceIfMostDisksAreUnreadable() {
    assertRejected("cannot read a majority", THREE, List.of(A), daemon(Map.of("a", 0)));
  }

  @Test
  void rejectsDaemonThatWatchesSlotOfAnotherNode() {
    assertRejected("does not watch slot 'n1'", ONE, List.of(A), daemon(Map.of("a", 1)));
  }

  @Test
  void rejectsMsgwaitBelowTwiceWatchdogTimeout() {
    assertRejected("msgwait (9 s)", ONE, List.of(disk("a", 9)), daemon(Map.of("a", 0)));
  }
}
