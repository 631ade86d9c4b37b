package io.rulemaker.harness.lab.cluster;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hangs a mount that the leader needs to fence, while another member is lost. */
@Tag("long")
class HungFenceAgentLabTest {
  private static final String PREPARATION =
      """
      mkdir -p /srv/share /etc/rulemaker/secrets
      mv /usr/sbin/fence_lab /srv/share && ln -s /srv/share/fence_lab /usr/sbin
      (umask 077; echo sesame > /etc/rulemaker/secrets/key)
      """;

  @ParameterizedTest
  @ValueSource(strings = {"/srv/share", "/etc/rulemaker/secrets"})
  void anotherMemberFencesAndCommandsAnswer(String directory) throws LabException {
    try (LiveCluster cluster =
        LiveCluster.startWithLongTimeout("hung", LabPlan.numbered(3), "/dev/fuse")) {
      Lab lab = cluster.lab();
      for (String host : lab.plan().hostNames()) {
        lab.script(host, PREPARATION);
      }
      String leader = cluster.status().path("leader").asText();
      List<String> followers = lab.plan().hostsExcept(leader);
      cluster.load(
          leader,
          """
          primitive power stonith:fence_lab params password={secret:key}
          primitive db ocf:heartbeat:Dummy
          location home db 100: %s
          property stonith-enabled=true stonith-timeout=10s
          """
              .formatted(followers.get(0)));

      lab.script(leader, SickHostLabTest.HANG_MOUNT.formatted(directory));
      lab.powerOff(followers.get(0));

      cluster.await(
          "db fails over",
          2 * LiveCluster.LIMIT_MS,
          () ->
              !Collections.disjoint(
                  cluster.nodesOn(leader, "db"), List.of(leader, followers.get(1))));
      lab.script(leader, "timeout 50 rulemaker resource meta power note=1");
      lab.script(leader, "timeout 50 rulemaker verify");
      lab.script(leader, "kill $(cat /run/fuse.pid)");
    }
  }
}
