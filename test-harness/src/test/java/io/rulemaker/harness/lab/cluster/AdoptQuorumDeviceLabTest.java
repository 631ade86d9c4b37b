package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Adopts two members whose quorum device is the distribution's {@code corosync-qnetd}. */
@Tag("long")
class AdoptQuorumDeviceLabTest {
  private static final String FIRST = "node1";
  private static final String SECOND = "node2";
  private static final List<String> MEMBERS = List.of(FIRST, SECOND);
  private static final String ARBITER = "node3";
  private static final String RUNS_APP = "test -e /run/app";
  private static final String DEVICE_VOTES = "corosync-quorumtool | grep 'Total votes: *3'";

  private static final String DEVICE =
      """
       device {
        model: net
        votes: 1
        net {
         host: 10.77.0.3
         algorithm: ffsplit
         tls: off
        }
       }
      """;

  private static final String START_ARBITER =
      """
      mkdir -p /run/corosync-qnetd
      corosync-qnetd -s off
      setsid rulemaker witness run > /var/log/witness.log 2>&1 < /dev/null &
      """;

  private static final String CONFIGURATION =
      """
      primitive power stonith:fence_lab op monitor interval=60s
      primitive app ocf:pacemaker:Dummy params state=/run/app op monitor interval=10s
      location app-on-first app 100: node1
      property stonith-enabled=true stonith-action=off
      """;

  private PacemakerHosts hosts;
  private Lab lab;
  private List<String> power;

  @BeforeEach
  void adopt() throws LabException, IOException {
    hosts =
        PacemakerHosts.create(
            "qdevice", 3, 2, "/usr/sbin/corosync-qdevice", "/usr/bin/corosync-qnetd");
    lab = hosts.lab();
    lab.script(ARBITER, START_ARBITER);
    hosts.start(DEVICE);
    for (String host : MEMBERS) {
      lab.run(host, "systemctl", "enable", "--now", "corosync-qdevice");
    }
    hosts.await(FIRST, DEVICE_VOTES);
    hosts.load(CONFIGURATION);
    hosts.await(FIRST, RUNS_APP);
    lab.script(FIRST, "echo original > /run/app"); // A restart would create an empty file.
    power = lab.powerLog();
    hosts.await(ARBITER, "ss -ltn | grep :7820");

    String refusal = hosts.tryAdopt(FIRST, "--check");
    assertTrue(refusal.contains("--witness") && refusal.endsWith("exit code 1"), refusal);
    String steps = hosts.adopt(FIRST, "--witness 10.77.0.3");
    lab.script(ARBITER, steps.replaceFirst("(?s).*(rulemaker witness enroll \\S+).*", "$1"));
    Invitations.join(lab, FIRST);
    for (String host : MEMBERS) {
      hosts.adopt(host, "--switch");
    }
    hosts.adopt(FIRST, "--finish");
    assertUndisturbed();
    assertUnits("disabled\ninactive\n");
  }

  @AfterEach
  void down() throws LabException {
    if (hosts != null) {
      hosts.close();
    }
  }

  @Test
  void secondMemberTakesOverWithTheVoteOfTheWitness() throws LabException {
    lab.powerOff(FIRST);

    hosts.await(SECOND, RUNS_APP);
    String status = lab.attempt(SECOND, "rulemaker", "status").output();
    assertTrue(status.contains("partition with quorum"), status);
  }

  @Test
  void rollbackRestoresTheQuorumDevice() throws LabException {
    for (String host : MEMBERS) {
      hosts.adopt(host, "--back --switch");
    }
    hosts.adopt(FIRST, "--back --finish");

    hosts.settle();
    assertUndisturbed();
    assertUnits("enabled\nactive\n");
    for (String host : MEMBERS) {
      hosts.await(host, DEVICE_VOTES);
    }
  }

  private void assertUndisturbed() throws LabException {
    assertEquals("original\n", lab.run(FIRST, "cat", "/run/app"));
    assertEquals(power, lab.powerLog());
  }

  private void assertUnits(String expected) throws LabException {
    for (String host : MEMBERS) {
      for (String unit : List.of("corosync", "corosync-qdevice")) {
        String query = "systemctl is-enabled " + unit + "; systemctl is-active " + unit;
        assertEquals(expected, lab.attempt(host, "sh", "-c", query).output(), host + ": " + unit);
      }
    }
  }
}
