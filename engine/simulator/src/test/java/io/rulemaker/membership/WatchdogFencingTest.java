package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.simulator.SimulatedMachine;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a node is reset by its watchdog before its resources start elsewhere. */
class WatchdogFencingTest {
  /** Three members with watchdogs; a is the leader, and db runs on c. */
  private final ScriptedCluster cluster = WatchdogClusters.three("c");

  private final SimulatedMachine c = cluster.virtual.machine("c");

  @Test
  void delaysFailoverByActualWatchdogDeviceTimeout() {
    c.watchdog().forceTimeout(60_000);
    start();

    cluster.machine("c").pause(true);
    cluster.run(50_000);
    assertTrue(c.isOn());
    cluster.run(90_000);

    assertFailedOverSafely();
  }

  @Test
  void doesNotPostponeResetDuringServiceCrashLoop() {
    start();

    cluster.partition(List.of("c"), List.of("a", "b"));
    for (int i = 0; i < 15; i++) {
      c.kill();
      cluster.run(1_000);
      c.start();
      cluster.run(3_000);
    }

    assertFailedOverSafely();
  }

  @Test
  void doesNotResetMachineAfterQuickServiceRestart() {
    start();

    c.kill();
    cluster.run(1_000);
    c.start();
    cluster.run(60_000);

    assertTrue(c.isOn());
    assertEquals(List.of(), cluster.virtual.actualState().drainViolations());
  }

  @Test
  void doesNotSuspendSelfFencingForUncommittedMaintenanceMode() throws EditException {
    start();
    cluster.machine("a").diskWorks(false);
    cluster.machine("b").diskWorks(false);
    setMaintenance(true);

    cluster.partition(List.of("c"), List.of("a", "b"));
    cluster.run(15_000);

    assertFalse(c.isOn());
  }

  private void failDiskOfC(boolean hangs) {
    c.disk().setFailing(!hangs);
    c.disk().setExtraLatency(hangs ? 3_600_000 : 0);
  }

  private void setMaintenance(boolean on) {
    Element cib = cluster.machine("a").state().cib();
    ConfigurationEdit edit = new ConfigurationEdit(cib);
    edit.property("maintenance-mode", Boolean.toString(on));
    cluster.machine("a").ask(Command.ChangeConfiguration.of(cib, edit.result(), "", "operator", 0));
    cluster.run(3_000);
  }

  @ParameterizedTest
  @CsvSource({"false, a", "false, c", "true, a", "true, c"})
  void unwritableMemberIsNotResetInMaintenanceMode(boolean hangs, String isolated) {
    start();
    failDiskOfC(hangs);
    setMaintenance(true);

    cluster.virtual.network().isolate(isolated);
    cluster.run(90_000);

    assertEquals(Set.of("c"), cluster.nodesOf("db"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void memberThatBecameUnwritableDuringMaintenanceIsFencedAfterwards(boolean hangs) {
    start();
    setMaintenance(true);
    failDiskOfC(hangs);
    setMaintenance(false);

    cluster.machine("c").pause(true);
    cluster.run(90_000);

    assertFailedOverSafely();
  }

  private void start() {
    cluster.startAll();
    cluster.settle();
    cluster.run(2_000);
  }

  private void assertFailedOverSafely() {
    assertEquals(List.of(), cluster.virtual.actualState().drainViolations());
    assertFalse(c.isOn());
    assertEquals(Set.of("db"), Set.copyOf(cluster.machine("a").running()), cluster::describe);
  }

  @Test
  void recordsFailedDeviceWhenWatchdogTakesOver() {
    String cib =
        ScriptedCluster.cib(true, "c")
            .replaceFirst(
                "<nvpair id=\"o1\"",
                "<nvpair id='w' name='stonith-watchdog-timeout' value='10s'/>$0");
    ScriptedCluster withDevice = new ScriptedCluster(cib, "a", "b", "c");
    withDevice.startAll();
    withDevice.settle();
    withDevice.run(2_000);
    withDevice.fencingWorks(false);

    withDevice.machine("c").pause(true);
    withDevice.run(90_000);

    Reply.Fencing fencing = withDevice.machine("a").state().fencings().get(0);
    assertEquals("done", fencing.outcome());
    assertEquals(Reply.Fencing.WatchdogWait.ELAPSED, fencing.watchdogWait());
    assertTrue(fencing.detail().contains("failure of device 'power'"), fencing.detail());
  }

  @Test
  void recordsTheWaitAndThatTheResetIsOnlyAssumed() {
    start();

    cluster.machine("c").pause(true);
    cluster.run(8_000);
    String pending = cluster.machine("a").state().fencings().get(0).detail();
    assertTrue(pending.contains("includes a watchdog wait of "), pending);
    cluster.run(90_000);

    String done = cluster.machine("a").state().fencings().get(0).detail();
    assertTrue(done.endsWith("no reboot was confirmed"), done);
  }
}
