package io.rulemaker.harness.lab.cluster;

import static io.rulemaker.harness.lab.cluster.PackagedHosts.FIRST;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests two members that fence each other with {@code fence_ipmilan} and no configured delay. Their
 * management controllers run on a third host, so that a command outlives the member that sent it.
 */
@Tag("long")
class IpmiFencingLabTest {
  private static final String SECOND = "node2";
  private static final List<String> MEMBERS = List.of(FIRST, SECOND);
  private static final String CONTROLLER_HOST = "node3";
  private static final String CONTROLLER_ADDRESS = "10.77.0.3";
  private static final int FIRST_PORT = 623;

  /** Long enough for both members to send their command, unless one of them waits. */
  private static final int POWER_OFF_SECONDS = 3;

  private static final int PARTITIONS = 10;
  private static final long CONTROLLER_OUTAGE_MS = 180_000;
  private static final long MAX_RECOVERY_MS = 70_000;
  private static final String SERVICE_RUNS = "test -e /run/held.db";

  private PackagedHosts hosts;
  private Lab lab;

  @BeforeEach
  void createCluster() throws LabException, IOException {
    hosts = PackagedHosts.boot("bmc", 3);
    lab = hosts.lab();
    new IpmiControllers(lab).install();
    hosts.on(FIRST, "umask 077; rulemaker cluster init demo " + String.join(" ", MEMBERS));
    Invitations.join(lab, FIRST);
    StringBuilder configuration = new StringBuilder();
    for (String member : MEMBERS) {
      startController(member);
      hosts.on(member, "systemctl enable --now --no-block rulemaker");
      hosts.await(
          CONTROLLER_HOST,
          "fence_ipmilan -a %s -u %d -P -C 3 -l ha -p example -o status"
              .formatted(CONTROLLER_ADDRESS, port(member)));
      configuration.append(device(member));
    }
    hosts.awaitOnline(MEMBERS.size());
    hosts.configure(configuration + "primitive db ocf:test:Held\nproperty stonith-action=off\n");
  }

  @AfterEach
  void removeLab() throws LabException {
    if (hosts != null) {
      hosts.close();
    }
  }

  @Test
  void exactlyOneMemberSurvivesEachPartition() throws LabException {
    for (int partition = 1; partition <= PARTITIONS; partition++) {
      moveService(MEMBERS.get(partition % MEMBERS.size()));
      lab.network().cut(FIRST, SECOND);
      hosts.await("a member is powered off", () -> poweredOn().size() < MEMBERS.size());
      hosts.await(
          CONTROLLER_HOST, "test -z \"$(systemctl list-units --no-legend 'run-*.service')\"");

      List<String> survivors = poweredOn();
      assertEquals(1, survivors.size(), "survivors of partition " + partition + ": " + survivors);
      hosts.await(survivors.get(0), SERVICE_RUNS);
      if (partition < PARTITIONS) {
        rejoin();
      }
    }
  }

  @Test
  void serviceRecoversSoonAfterUnreachableControllerReturns() throws LabException {
    // Each call waits for the controller, so the default number of attempts outlasts the outage.
    hosts.configure("property stonith-max-attempts=2");
    moveService(SECOND);
    hosts.on(CONTROLLER_HOST, "systemctl stop bmc-" + SECOND);
    lab.powerOff(SECOND);
    Lab.pause(CONTROLLER_OUTAGE_MS);
    assertFalse(runsService(FIRST), "the service started without a fencing");

    startController(SECOND);
    WebCluster.await("the service recovers", MAX_RECOVERY_MS, () -> runsService(FIRST));
  }

  private static int port(String member) {
    return FIRST_PORT + MEMBERS.indexOf(member);
  }

  private static String device(String member) {
    return """
        primitive bmc-%1$s stonith:fence_ipmilan params ip=%2$s ipport=%3$d lanplus=1 cipher=3 \
        username=ha password=example pcmk_host_list=%1$s
        location bmc-%1$s-elsewhere bmc-%1$s -inf: %1$s
        """
        .formatted(member, CONTROLLER_ADDRESS, port(member));
  }

  private void startController(String member) throws LabException {
    hosts.on(
        CONTROLLER_HOST,
        """
        systemd-run --collect --unit bmc-%1$s -E BMC_HOST=%1$s -E BMC_ADDRESS=%2$s \
        -E BMC_PORT=%3$d -E BMC_OFF_SECONDS=%4$d bmc run
        """
            .formatted(member, CONTROLLER_ADDRESS, port(member), POWER_OFF_SECONDS));
  }

  /** Moves the service to a member, and waits until both fence devices have started. */
  private void moveService(String member) throws LabException {
    hosts.configure("location home db 100: " + member);
    hosts.await(member, SERVICE_RUNS);
    hosts.await(FIRST, "test $(rulemaker status | grep -c 'bmc-node.*Started') = 2");
  }

  /** Ends the partition, and boots the fenced member. */
  private void rejoin() throws LabException {
    lab.network().heal();
    for (String member : MEMBERS) {
      lab.powerOn(member);
    }
    hosts.awaitOnline(MEMBERS.size());
  }

  private boolean runsService(String member) throws LabException {
    return hosts.on(member, "if " + SERVICE_RUNS + "; then echo running; fi").equals("running");
  }

  private List<String> poweredOn() throws LabException {
    List<String> members = new ArrayList<>();
    for (String member : MEMBERS) {
      if (lab.isOn(member)) {
        members.add(member);
      }
    }
    return members;
  }
}
