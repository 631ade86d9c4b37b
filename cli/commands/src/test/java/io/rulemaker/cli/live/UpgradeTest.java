package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.ConfigurationChanges;
import io.rulemaker.admin.UpgradeChanges;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.change.ChangeResult;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.status.ClusterReleases;
import io.rulemaker.admin.status.Upgrade;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.common.release.HostReleases;
import io.rulemaker.controller.status.NodeState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the checks and the phases of a cluster upgrade. */
class UpgradeTest extends LiveConnectionTest {
  private static final String OLD = "1-00000001.00000001";
  private static final String NEW = "2-00000002.00000002";
  private static final String PENDING = OLD + " " + NEW;

  @BeforeEach
  void applyChanges() {
    cluster.carriesOut = true;
  }

  private Admin admin() {
    return new Admin(cluster, Caller.local());
  }

  private void report(String first, String others) {
    String text = first;
    for (NodeState node : NodeState.all(cluster.cib)) {
      node.setAttribute(ClusterReleases.ATTRIBUTE, text, /* forAgents= */ true, null);
      text = others;
    }
  }

  private ChangeResult begin() {
    return admin().apply(UpgradeChanges.begin(/* force= */ true), ChangeOptions.DEFAULT);
  }

  private Upgrade upgrade() {
    return Upgrade.of(cluster.cib).orElseThrow();
  }

  private void advance(Upgrade completed) {
    admin().apply(UpgradeChanges.advance(completed), ChangeOptions.DEFAULT);
  }

  private boolean restarts(boolean executor) {
    return upgrade().restarts(cluster.cib, HostReleases.parse(PENDING).orElseThrow(), executor);
  }

  @ParameterizedTest
  @CsvSource({OLD + " " + OLD + ", different packages", "unknown, no release is reported"})
  void refusesEvenWithForceUnlessAllHostsHaveThePackage(String first, String reason) {
    report(first, PENDING);

    String message = assertThrows(AdminException.class, this::begin).getMessage();

    assertTrue(message.contains(reason), message);
    assertEquals(Optional.empty(), Upgrade.of(cluster.cib));
  }

  @Test
  void acceptsTheSameProgramWithAnotherRuntime() {
    report(OLD + " 2-00000002.0000000f", PENDING);

    assertTrue(begin().changed());
    assertEquals("2-00000002", upgrade().program());
  }

  @Test
  void changesNothingIfAllServicesAreCurrent() {
    report(NEW + " " + NEW, NEW + " " + NEW);

    assertFalse(begin().changed());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void restartsExecutorsFirstAndRestoresTheFormerMode(boolean maintenance) {
    ok("property", "set", "--force", "maintenance-mode=" + maintenance);
    report(PENDING, PENDING);

    begin();
    assertFalse(begin().changed());
    Upgrade prepared = upgrade();
    assertEquals(List.of(false, false), List.of(restarts(true), restarts(false)));
    advance(prepared);
    advance(prepared); // A new leader may repeat the step.
    assertEquals(List.of(true, false), List.of(restarts(true), restarts(false)));
    advance(upgrade());
    assertTrue(restarts(false));
    assertTrue(upgrade().waitingFor(cluster.state()).orElseThrow().endsWith("to restart"));
    report(NEW + " " + NEW, NEW + " " + NEW);
    assertEquals(Optional.empty(), upgrade().waitingFor(cluster.state()));
    advance(upgrade());

    Map<String, String> properties = Cibs.properties(cluster.cib);
    assertEquals(maintenance, Booleans.isTrue(properties.get("maintenance-mode")));
    assertEquals(
        List.of(), properties.keySet().stream().filter(name -> name.contains("upgrade")).toList());
  }

  @Test
  void nothingRestartsOutsideOfMaintenanceMode() {
    report(PENDING, PENDING);
    begin();
    advance(upgrade());

    advance(upgrade());

    admin().apply(endMaintenance(), ChangeOptions.DEFAULT.withForce(true));
    assertFalse(restarts(true));
    assertTrue(upgrade().waitingFor(cluster.state()).orElseThrow().contains("maintenance mode"));

    begin();
    assertTrue(restarts(true));
  }

  private static Change endMaintenance() {
    return ConfigurationChanges.define(List.of("property", "maintenance-mode=false"));
  }

  @Test
  void refusesConfigurationThatWouldStallTheUpgrade() {
    report(PENDING, PENDING);
    begin();

    AdminException refusal =
        assertThrows(
            AdminException.class, () -> admin().apply(endMaintenance(), ChangeOptions.DEFAULT));

    assertTrue(refusal.getMessage().contains("upgrade is in progress"), refusal::getMessage);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void maintenanceModeThatIsSetMeanwhileAppliesAfterwards(boolean wanted) {
    ok("property", "set", "--force", "maintenance-mode=" + !wanted);
    report(PENDING, PENDING);
    begin();

    ok("property", "set", "maintenance-mode=" + wanted);
    assertTrue(Upgrade.isInMaintenance(cluster.cib));
    admin().apply(UpgradeChanges.abandon(), ChangeOptions.DEFAULT);

    assertEquals(wanted, Upgrade.isInMaintenance(cluster.cib));
  }

  @Test
  void undoSkipsTheStepsOfAnUpgrade() {
    ok("property", "set", "batch-limit=1");
    ok("property", "set", "batch-limit=2");
    report(PENDING, PENDING);
    begin();
    admin().apply(UpgradeChanges.abandon(), ChangeOptions.DEFAULT);

    ok("configure", "undo");

    assertEquals(Optional.empty(), Upgrade.of(cluster.cib));
    assertEquals("1", Cibs.properties(cluster.cib).get("batch-limit"));
  }
}
