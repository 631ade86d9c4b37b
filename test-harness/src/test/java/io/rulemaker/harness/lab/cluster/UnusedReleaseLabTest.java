package io.rulemaker.harness.lab.cluster;

import static io.rulemaker.harness.lab.cluster.PackagedHosts.FIRST;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.LabException;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Upgrades one member, whose old release stays in use until {@code cluster upgrade} exits. */
@Tag("long")
class UnusedReleaseLabTest {
  @Test
  void removesTheOldReleaseOnTheHostThatRanTheUpgrade() throws LabException, IOException {
    try (PackagedHosts hosts = PackagedHosts.boot("unused", 1)) {
      NextRelease.share(hosts.lab());
      hosts.create(FIRST + "=" + hosts.lab().plan().host(FIRST).address());
      hosts.on(FIRST, "rulemaker property set stonith-enabled=false");
      hosts.on(FIRST, "dpkg --no-triggers --install /shared/next.deb");
      hosts.await(FIRST, "rulemaker status | grep 'is installed'");

      String output = hosts.on(FIRST, "rulemaker cluster upgrade");

      assertTrue(output.contains("The upgrade is complete"), output);
      hosts.await(FIRST, "test $(ls /usr/lib/rulemaker/releases | grep -cv newest) = 1");
    }
  }
}
