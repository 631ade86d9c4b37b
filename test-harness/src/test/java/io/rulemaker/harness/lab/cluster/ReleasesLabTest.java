package io.rulemaker.harness.lab.cluster;

import static io.rulemaker.harness.lab.cluster.PackagedHosts.FIRST;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.rulemaker.harness.lab.LabException;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Installs a package with another Java runtime and other libraries beside a running service. */
@Tag("long")
class ReleasesLabTest {
  /** A JVM cannot start processes with the helper program of another build. */
  private static final String INSTALL_NEXT =
      """
      dpkg-deb --raw-extract /shared/rulemaker.deb /shared/next
      cd /shared/next/usr/lib/rulemaker/installed
      for jar in lib/rulemaker-*.jar; do mv $jar ${jar%.jar}-next.jar; done
      build=$(grep -aoE '[0-9]+[.][0-9.]+[+][0-9]' runtime/lib/jspawnhelper | head -n 1)
      [ -z "$build" ] || grep -rlaF "$build" runtime | xargs sed -i "s/$build/9${build#?}/g"
      dpkg-deb -Znone --build /shared/next /shared/next.deb
      dpkg --no-triggers --install /shared/next.deb
      """;

  private static final String COUNT_RELEASES = "ls /usr/lib/rulemaker/releases | grep -cv newest";

  @Test
  void serviceKeepsItsReleaseUntilItRestarts() throws LabException, IOException {
    try (PackagedHosts hosts = PackagedHosts.boot("releases", 1)) {
      hosts.create(FIRST);
      hosts.configure(
          "primitive db ocf:test:Held op monitor interval=1s\nproperty stonith-enabled=false");
      hosts.await(FIRST, "test -e /run/held.db");
      String running = "readlink -f /run/rulemaker/node.sock.launcher";
      String before = hosts.on(FIRST, running);

      hosts.lab().runWithin(Duration.ofMinutes(5), FIRST, "bash", "-ec", INSTALL_NEXT);

      assertFalse(hosts.on(FIRST, "rulemaker status -f").contains("db_monitor"));
      hosts.on(FIRST, "pkill -f '[W]orkerMain'; rm /run/held.db");
      hosts.await(FIRST, "test -e /run/held.db");
      assertEquals("2", hosts.on(FIRST, COUNT_RELEASES));
      assertEquals(before, hosts.on(FIRST, running));

      hosts.on(FIRST, "systemctl restart rulemaker");

      assertEquals("1", hosts.on(FIRST, COUNT_RELEASES));
      assertNotEquals(before, hosts.on(FIRST, running));
    }
  }
}
