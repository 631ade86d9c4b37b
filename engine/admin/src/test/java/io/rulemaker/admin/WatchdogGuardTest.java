package io.rulemaker.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Command;
import io.rulemaker.scheduler.config.WatchdogOptions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Tests each way of enabling watchdog fencing while another member is a virtual machine. */
class WatchdogGuardTest {
  private static final String PROPERTY = "stonith-watchdog-timeout";
  private static final String RISK = "it is a virtual machine; use fence_aws instead";
  private static final ChangeOptions FORCED = ChangeOptions.DEFAULT.withForce(true);

  private final FakeCluster cluster = new FakeCluster();
  private final Admin admin = new Admin(cluster, Caller.local());

  @BeforeEach
  void makeOneMemberVirtual() {
    Members.first(cluster.members, Map.of(), false).writeTo(cluster.cib);
    cluster.watchdogRisks.put("n2", List.of(RISK));
  }

  @Test
  void refusesEnableCommandUnlessForced() {
    assertRefused(() -> admin.apply(WatchdogChanges.enable(5_000), ChangeOptions.DEFAULT));

    String warnings =
        admin.apply(WatchdogChanges.enable(5_000), FORCED.withDryRun(true)).warnings().toString();
    assertTrue(warnings.contains("n2: " + RISK), warnings);
  }

  @Test
  void refusesPropertyUnlessForced() {
    assertRefused(() -> admin.apply(set(PROPERTY, "10s"), ChangeOptions.DEFAULT));
    assertRefused(() -> admin.apply(set("fencing-watchdog-timeout", "-1"), ChangeOptions.DEFAULT));

    assertTrue(admin.apply(set(PROPERTY, "10s"), FORCED).changed());
  }

  @Test
  void refusesLowLevelTool() {
    Change step =
        context ->
            context.editAsStep(
                (edit, state) -> {
                  edit.property(PROPERTY, "10s");
                  return "set";
                });

    assertRefused(() -> admin.apply(step, ChangeOptions.DEFAULT));
  }

  @Test
  void refusesRemoteClient() {
    Element configuration = new ConfigurationEdit(cluster.cib).property(PROPERTY, "10s").result();

    assertRefused(
        () -> admin.forward(new Command.ChangeConfiguration(null, configuration, "set", "test")));
  }

  @Test
  void refusesToEnableFencingThatWouldUseTheWatchdogs() {
    configure("false");

    assertRefused(() -> admin.apply(set("stonith-enabled", "true"), ChangeOptions.DEFAULT));
  }

  @Test
  void refusesIfAMemberCannotBeAsked() {
    cluster.members = List.of("n1", "n2");

    String message =
        assertThrows(
                AdminException.class,
                () -> admin.apply(set(PROPERTY, "10s"), ChangeOptions.DEFAULT))
            .getMessage();

    assertTrue(message.contains("n3: it does not report whether"), message);
  }

  @Test
  void clusterThatUsesWatchdogsAcceptsOtherChanges() {
    configure("true");

    assertTrue(admin.apply(set(PROPERTY, "40s"), ChangeOptions.DEFAULT).changed());
  }

  @Test
  void clusterIsUnhealthyWhileItReliesOnAnUnsafeWatchdog() {
    NodeState.of(cluster.cib, "n2").setAttribute(WatchdogOptions.RISK_ATTRIBUTE, RISK, true, null);
    assertFalse(admin.status().summary().text().contains("watchdog-unsafe"));

    configure("true");

    assertFalse(admin.status().summary().healthy());
    assertTrue(admin.status().summary().text().contains("watchdog-unsafe: n2"));
  }

  @Test
  void refusesWatchdogsOnKafkaUnlessForced() {
    cluster.watchdogRisks.clear();
    ConfigurationEdit edit = new ConfigurationEdit(cluster.cib);
    cluster.cib = Cibs.with(cluster.cib, edit.property("cluster-transport", "kafka").result());

    for (Change change : List.of(WatchdogChanges.enable(5_000), set(PROPERTY, "10s"))) {
      String message =
          assertThrows(AdminException.class, () -> admin.apply(change, ChangeOptions.DEFAULT))
              .getMessage();
      assertTrue(message.contains("Kafka brokers would reset"), message);
    }
    assertFalse(admin.status().summary().text().contains("watchdog-unsafe"));

    configure("true");

    assertFalse(admin.status().summary().healthy());
    assertTrue(admin.status().summary().text().contains("watchdog-unsafe"));
  }

  private void configure(String fencing) {
    ConfigurationEdit edit =
        new ConfigurationEdit(cluster.cib)
            .property(PROPERTY, "10s")
            .property("have-watchdog", "true")
            .property("stonith-enabled", fencing);
    cluster.cib = Cibs.with(cluster.cib, edit.result());
  }

  private static Change set(String name, String value) {
    return ConfigurationChanges.setProperties(Map.of(name, value));
  }

  private void assertRefused(Executable change) {
    String message = assertThrows(AdminException.class, change).getMessage();
    assertTrue(message.contains("n2: " + RISK) && message.contains("--force"), message);
    assertEquals(List.of(), cluster.receivedCommands);
  }
}
