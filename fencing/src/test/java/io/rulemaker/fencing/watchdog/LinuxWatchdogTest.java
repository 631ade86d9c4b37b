package io.rulemaker.fencing.watchdog;

import static io.rulemaker.fencing.watchdog.FakeDriver.MAGIC_CLOSE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the handling of different drivers. Regular files stand in for /dev and /sys. */
class LinuxWatchdogTest {
  private static final String IPMI_ACTION = "module/ipmi_watchdog/parameters/action";

  @TempDir Path dev;
  @TempDir Path sysfs;

  private final FakeDriver softdog = new FakeDriver("Software Watchdog", MAGIC_CLOSE);
  private final FakeDriver hpwdt = new FakeDriver("HPE iLO2+ HW Watchdog Timer", MAGIC_CLOSE);
  private final FakeDriver ipmi = new FakeDriver("IPMI", 0);

  @BeforeEach
  void createNodes() throws IOException {
    Files.writeString(dev.resolve("watchdog"), "node");
    Files.writeString(dev.resolve("watchdog0"), "node");
    Files.writeString(dev.resolve("watchdog1"), "node");
    attribute(IPMI_ACTION, "reset");
    hpwdt.pretimeout = 9;
  }

  @ParameterizedTest
  @CsvSource({"Software Watchdog, 5000", "iTCO_wdt, 10000", "wdat_wdt, 10000", "'', 10000"})
  void countsTwoTimeoutsUnlessDriverIsKnown(String identity, long resetMs) throws IOException {
    assertEquals(
        new WatchdogTiming(5_000, resetMs),
        watchdog(new FakeDriver(identity, MAGIC_CLOSE)).open(5_000));
  }

  @Test
  void disablesPretimeout() throws IOException {
    assertEquals(new WatchdogTiming(10_000, 20_000), watchdog(hpwdt).open(10_000));
    assertEquals(0, hpwdt.pretimeout);
  }

  @Test
  void addsPretimeoutThatCannotBeDisabledOnce() throws IOException {
    hpwdt.fixedPretimeout = true;
    WatchdogTiming timing = watchdog(hpwdt).open(10_000);

    assertEquals(new WatchdogTiming(10_000, 38_000), timing);
    assertEquals(timing, watchdog(hpwdt).open(timing.timeoutMs()));
  }

  @Test
  void subtractsPretimeoutIfNeitherTimeCanBeChanged() throws IOException {
    hpwdt.fixedPretimeout = true;
    hpwdt.fixedTimeout = true;

    assertEquals(new WatchdogTiming(21_000, 60_000), watchdog(hpwdt).open(10_000));
  }

  @Test
  void acceptsIpmiWithoutMagicClose() throws IOException {
    assertEquals(WatchdogTiming.exact(5_000), watchdog(ipmi).open(5_000));
  }

  @Test
  void rejectsIpmiThatTakesNoAction() throws IOException {
    attribute(IPMI_ACTION, "none");

    assertEquals(WatchdogTiming.UNKNOWN, watchdog(ipmi).open(5_000));
  }

  @Test
  void rejectsIpmiWhoseControllerRefusesTheTimeout() throws IOException {
    ipmi.fixedTimeout = true;

    assertEquals(WatchdogTiming.UNKNOWN, watchdog(ipmi).open(5_000));
  }

  @Test
  void rejectsOtherDriverWithoutMagicClose() throws IOException {
    assertEquals(WatchdogTiming.UNKNOWN, watchdog(new FakeDriver("other", 0)).open(5_000));
  }

  @Test
  void noOtherProgramFindsTheDeviceDuringTheLastCountdown() throws IOException {
    LinuxWatchdog watchdog = watchdog(softdog);
    watchdog.open(5_000);
    watchdog.release();

    assertFalse(Files.exists(dev.resolve("watchdog")));
    assertFalse(Files.exists(dev.resolve("watchdog0")));
    assertTrue(Files.exists(dev.resolve("watchdog1")));
  }

  @Test
  void nextProcessTakesOverTheDeviceAndRestoresItsNames() throws IOException {
    watchdog(softdog).open(5_000);
    Files.writeString(dev.resolve("watchdog"), "written by another program");

    LinuxWatchdog restarted = watchdog(softdog);
    assertEquals(WatchdogTiming.exact(5_000), restarted.open(5_000));
    restarted.disarm();

    assertEquals("node", Files.readString(dev.resolve("watchdog")));
    assertEquals("node", Files.readString(dev.resolve("watchdog0")));
  }

  @Test
  void reservesTheTargetOfASymbolicLink() throws IOException {
    Path link = Files.createSymbolicLink(dev.resolve("fence"), Path.of("watchdog1"));
    watchdog(link, softdog).open(5_000);

    assertFalse(Files.exists(dev.resolve("watchdog1")));
    assertTrue(watchdog(link, softdog).exists());
  }

  @Test
  void readsNowayoutOfItsOwnDevice() throws IOException {
    attribute("class/watchdog/watchdog0/nowayout", "1");
    attribute("class/watchdog/watchdog1/nowayout", "0");

    assertTrue(watchdog(softdog).hasNowayout());
    assertFalse(watchdog(dev.resolve("watchdog1"), softdog).hasNowayout());
  }

  @Test
  void recognizesBothNamesOfTheFirstDevice() {
    assertTrue(watchdog(softdog).hasPath(dev.resolve("watchdog0")));
    assertFalse(watchdog(softdog).hasPath(dev.resolve("watchdog1")));
  }

  private void attribute(String name, String value) throws IOException {
    Files.createDirectories(sysfs.resolve(name).getParent());
    Files.writeString(sysfs.resolve(name), value + "\n");
  }

  private LinuxWatchdog watchdog(FakeDriver driver) {
    return watchdog(dev.resolve("watchdog"), driver);
  }

  private LinuxWatchdog watchdog(Path path, FakeDriver driver) {
    WatchdogFiles files =
        new WatchdogFiles(path, sysfs) {
          @Override
          boolean isKernelDevice() {
            return true;
          }

          @Override
          boolean isReservable() {
            return true;
          }
        };
    return new LinuxWatchdog(path, files, driver);
  }
}
