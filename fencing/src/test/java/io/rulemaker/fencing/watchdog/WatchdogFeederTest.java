package io.rulemaker.fencing.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.port.SelfFencing;
import io.rulemaker.controller.port.SelfFencing.Mode;
import io.rulemaker.controller.port.SelfFencing.Standing;
import io.rulemaker.scheduler.config.LossDetection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the feeder with the real state file and device class. A regular file stands in for the
 * device and records the writes.
 */
class WatchdogFeederTest {
  private static final String FED = "\0";
  private static final String DISARMED = "V";

  @TempDir Path directory;
  private Path device;
  private final List<String> warnings = new ArrayList<>();
  private String bootId = "first-boot";
  private long nowMs;
  private long stallAfterClockReadMs;
  private long queuedMs;
  private boolean activating;
  private boolean idle;

  @BeforeEach
  void createDevice() throws IOException {
    device = Files.createFile(directory.resolve("watchdog"));
    Files.writeString(directory.resolve("watchdog.timeout"), "60\n");
    Files.writeString(directory.resolve("watchdog.identity"), "Software Watchdog\n");
  }

  @Test
  void promisesSecondTimeoutOfUnknownDriverButClosesBeforeTheFirst() throws IOException {
    Files.writeString(directory.resolve("watchdog.identity"), "iTCO_wdt\n");
    WatchdogFeeder feeder = joined();

    assertEquals(120_000, feeder.promisedTimeoutMs());
    assertEquals(120_000, newProcess().promisedTimeoutMs());
    assertEquals(3_000 + 60_000 - 400, lastFeedMs(feeder));
  }

  @Test
  void correctsPromiseOfVersion1WhenItOpensTheDevice() throws IOException {
    Files.writeString(directory.resolve("watchdog.identity"), "iTCO_wdt\n");
    Files.writeString(directory.resolve("state"), bootId + " 1 60000 3000\n");

    assertEquals(120_000, joined().promisedTimeoutMs());
  }

  @Test
  void keepsDeadlineIfDeviceFailsToConfirmItsTimeoutAgain() throws IOException {
    joined();
    Files.delete(directory.resolve("watchdog.timeout"));

    assertEquals(3_000 + 60_000 - 400, lastFeedMs(joined()));
  }

  @Test
  void reportsDeviceTimeoutInsteadOfRequestedTimeout() throws IOException {
    WatchdogFeeder feeder = joined();

    assertEquals(60_000, feeder.confirmedTimeoutMs());
    assertTrue(warnings.get(0).contains("60000 ms, not the requested 5000 ms"), warnings.get(0));
  }

  @Test
  void reportsZeroIfDeviceTimeoutIsUnavailable() throws IOException {
    Files.delete(directory.resolve("watchdog.timeout"));

    assertEquals(0, joined().confirmedTimeoutMs());
  }

  @Test
  void doesNotArmDeviceIfServiceFailsToStart() throws IOException {
    WatchdogFeeder feeder = newProcess();

    assertEquals("", tick(feeder, Standing.ALONE));
    feeder.stop(/* clean= */ false, /* released= */ false);

    assertEquals("", written());
  }

  @Test
  void disarmsDeviceOnUncleanExitOnlyIfNoResourcesRun() throws IOException {
    joined().stop(/* clean= */ false, /* released= */ false);
    assertEquals(FED, written(), "closed without being disarmed");

    idle = true;
    joined().stop(/* clean= */ false, /* released= */ false);
    assertEquals(DISARMED, written());
  }

  @Test
  void restartedServiceDisarmsDeviceIfIdleAndNotYetJoined() throws IOException {
    idle = true;
    joined();

    assertEquals(DISARMED, tick(newProcess(), Standing.ALONE));
  }

  @Test
  void nodeWithoutLeaderFeedsOnlyDuringGracePeriodOrIfNoResourcesRun() throws IOException {
    WatchdogFeeder feeder = joined();

    nowMs = 3_000;
    assertEquals(FED, tick(feeder, Standing.ALONE));
    nowMs = 3_001;
    assertEquals("", tick(feeder, Standing.ALONE));
    idle = true;
    assertEquals(FED, tick(feeder, Standing.ALONE));
    nowMs = 6_002;
    assertEquals("", tick(feeder, Standing.FENCED));
  }

  @Test
  void closesDeviceJustBeforeItExpires() throws IOException {
    assertEquals(3_000 + 60_000 - 400, lastFeedMs(joined()));
  }

  @Test
  void acceptedActivationEndsTheIdlePeriod() throws IOException {
    WatchdogFeeder feeder = joined();
    idle = true;
    activating = true;

    assertEquals(3_000 + 60_000 - 400, lastFeedMs(feeder));
  }

  @Test
  void promisesResetOnlyWhileItHasADeadline() throws IOException {
    WatchdogFeeder feeder = joined();
    tick(feeder, Mode.OFF);
    assertEquals(0, feeder.promisedTimeoutMs());

    tick(feeder, Mode.REQUIRED);
    assertEquals(60_000, newProcess().promisedTimeoutMs());
  }

  @Test
  void stallAfterEvaluationOfStandingDoesNotChangeResetTime() throws IOException {
    WatchdogFeeder feeder = joined();
    feeder.tick(
        () -> {
          nowMs = 2_000;
          return new SelfFencing(
              Mode.REQUIRED, Standing.COUNTED_ON, 0, false, new LossDetection(1_000));
        },
        0);

    assertEquals(3_000 + 60_000 - 400, lastFeedMs(feeder));
  }

  @Test
  void closesDeviceBeforeItExpiresIfStallSpansDeadline() throws IOException {
    WatchdogFeeder feeder = joined();
    nowMs = 10_000;

    assertEquals(100 + 60_000 - 400, lastFeedMs(feeder));
  }

  @Test
  void forgetsStallIfNodeStaysIdle() throws IOException {
    WatchdogFeeder feeder = joined();
    idle = true;
    for (nowMs = 30_000; nowMs < 33_000; nowMs += 100) {
      tick(feeder, Standing.ALONE);
    }
    idle = false;

    assertEquals(32_900 + 3_000 + 60_000 - 400, lastFeedMs(feeder));
  }

  @Test
  void closesDeviceImmediatelyAfterLateWrite() throws IOException {
    WatchdogFeeder feeder = joined();
    stallAfterClockReadMs = 5_000;
    assertEquals(FED, tick(feeder, Standing.ALONE));

    assertEquals(5_000, lastFeedMs(feeder));
  }

  @Test
  void countsGracePeriodFromBeforeBacklog() throws IOException {
    WatchdogFeeder feeder = joined();
    idle = true;
    nowMs = 10_000;
    queuedMs = 3_001;

    assertEquals("", tick(feeder, Standing.ALONE));
  }

  @Test
  void keepsDeadlineAcrossProcessRestartButNotReboot() throws IOException {
    joined();
    nowMs = 4_000;

    WatchdogFeeder restarted = newProcess();
    restarted.join();
    assertEquals("", tick(restarted, Standing.ALONE));
    assertEquals(60_000, restarted.confirmedTimeoutMs());

    bootId = "second-boot";
    assertEquals(0, newProcess().confirmedTimeoutMs());
  }

  @Test
  void armsDeviceOnlyOnceItIsEnabled() throws IOException {
    WatchdogFeeder feeder = newProcess();
    feeder.request(WatchdogFeeder.DISABLED);
    feeder.join();
    assertEquals("", tick(feeder, Standing.COUNTED_ON));
    assertEquals(0, feeder.confirmedTimeoutMs());

    feeder.request(5_000);

    assertEquals(FED, tick(feeder, Standing.COUNTED_ON));
    assertEquals(60_000, feeder.confirmedTimeoutMs());
  }

  @Test
  void disarmsDeviceOnlyAfterLeaderHasReleasedNode() throws IOException {
    WatchdogFeeder feeder = joined();
    feeder.request(WatchdogFeeder.DISABLED);

    assertEquals(FED, tick(feeder, Mode.REQUIRED));
    assertEquals(FED, tick(feeder, Mode.ENDING));
    assertEquals(DISARMED, tick(feeder, Mode.OFF));
    assertEquals("", tick(feeder, Mode.OFF));
    assertEquals(0, newProcess().confirmedTimeoutMs());
  }

  @Test
  void changesTimeoutOnlyAfterLeaderHasReleasedNode() throws IOException {
    WatchdogFeeder feeder = joined();
    Files.writeString(directory.resolve("watchdog.timeout"), "90\n");
    feeder.request(90_000);

    tick(feeder, Mode.REQUIRED);
    tick(feeder, Mode.ENDING);
    assertEquals(60_000, feeder.confirmedTimeoutMs());
    tick(feeder, Mode.OFF);
    assertEquals(90_000, feeder.confirmedTimeoutMs());
  }

  @Test
  void leavesNoStateBehindIfDeviceCannotBeOpened() throws IOException {
    Files.delete(device);
    WatchdogFeeder feeder = newProcess();
    feeder.join();

    feeder.tick(
        () ->
            new SelfFencing(
                Mode.OFF, Standing.COUNTED_ON, Long.MAX_VALUE, false, new LossDetection(1_000)),
        0);

    assertTrue(feeder.problem().orElseThrow().contains("does not exist"));
    assertTrue(newProcess().appliedTimeoutMs().isEmpty());
  }

  @Test
  void reportsMissingDevice() {
    IOException error =
        assertThrows(IOException.class, () -> new LinuxWatchdog(directory.resolve("none")).check());

    assertTrue(error.getMessage().contains("none' does not exist"), error.getMessage());
  }

  private WatchdogFeeder newProcess() throws IOException {
    WatchdogStateFile store = new WatchdogStateFile(directory.resolve("state"), bootId);
    return new WatchdogFeeder(
        new LinuxWatchdog(device), 5_000, store, this::readClock, () -> idle, warnings::add);
  }

  private long readClock() {
    long readMs = nowMs;
    nowMs += stallAfterClockReadMs;
    stallAfterClockReadMs = 0;
    return readMs;
  }

  /** Ticks without a leader until the device has expired, and returns when it was last fed. */
  private long lastFeedMs(WatchdogFeeder feeder) throws IOException {
    long fedMs = nowMs;
    for (; nowMs < fedMs + 60_000; nowMs += LossDetection.WATCHDOG_FEED_INTERVAL_MS) {
      fedMs = tick(feeder, Standing.ALONE).equals(FED) ? nowMs : fedMs;
    }
    return fedMs;
  }

  private WatchdogFeeder joined() throws IOException {
    WatchdogFeeder feeder = newProcess();
    feeder.join();
    assertEquals(FED, tick(feeder, Standing.COUNTED_ON));
    return feeder;
  }

  private String tick(WatchdogFeeder feeder, Mode mode) throws IOException {
    feeder.tick(
        () ->
            new SelfFencing(
                mode, Standing.COUNTED_ON, Long.MAX_VALUE, false, new LossDetection(1_000)),
        queuedMs);
    return written();
  }

  private String tick(WatchdogFeeder feeder, Standing standing) throws IOException {
    feeder.tick(
        () ->
            new SelfFencing(
                Mode.REQUIRED, standing, Long.MAX_VALUE, activating, new LossDetection(1_000)),
        queuedMs);
    return written();
  }

  /** Returns the last byte written since the previous call; empty if there was none. */
  private String written() throws IOException {
    String all = Files.readString(device);
    Files.write(device, new byte[0], StandardOpenOption.TRUNCATE_EXISTING);
    return all.substring(Math.max(0, all.length() - 1));
  }
}
