package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.fixtures.ClassArchive;
import io.rulemaker.harness.lab.GuestImage;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.PhysicalServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Adopts a Pacemaker cluster with a running sbd daemon and a granted ticket, and hands it back. It
 * uses the packages most recently built by {@code ./package}, on guest kernels with softdog.
 */
@Tag("long")
class SbdAdoptionLabTest {
  private static final long LIMIT_MS = 300_000;
  private static final String FIRST = "node1";
  private static final Path FUNCTIONS =
      Path.of("src/main/resources/io/rulemaker/harness/lab/compare/softdog.sh");

  /** A reset changes the boot ID, and a restart of the resource changes the time of its file. */
  private static final String IDENTITY =
      "cat /proc/sys/kernel/random/boot_id; stat -c %y /run/db 2> /dev/null || true";

  private static final String SERVICE =
      """
      primitive db ocf:lab:Stamped
      clone dbs db
      rsc_ticket here sales: dbs loss-policy=stop
      """;

  private final PacemakerStack pacemaker = new PacemakerStack();
  private Lab lab;

  @Test
  void adoptsDisklessSbd() throws Exception {
    adoptAndHandBack(3, "", "property stonith-watchdog-timeout=20s\n");
  }

  @Test
  void adoptsSbdWithSharedDisk() throws Exception {
    adoptAndHandBack(2, "/dev/ubdc", "primitive pill stonith:fence_sbd params devices=/dev/ubdc\n");
  }

  private void adoptAndHandBack(int hosts, String disk, String fencing) throws Exception {
    Path packages = Path.of("..", GuestImage.DEFAULT_PACKAGES);
    assumeTrue(
        GuestImage.unmetRequirement().isEmpty(), () -> GuestImage.unmetRequirement().orElseThrow());
    assumeTrue(Files.isDirectory(packages), "there are no packages: run ./package");
    LabPlan plan =
        LabPlan.temporary("sbdadopt", LabPlan.numbered(hosts), 512, ClassArchive.program());
    try (Lab guests = Lab.create(plan.withGuests(GuestImage.build(packages)))) {
      lab = guests;
      startPacemaker(disk, fencing);
      List<String> before = onAll(IDENTITY);

      run(FIRST, "rulemaker cluster adopt");
      Invitations.join(lab, FIRST);
      onAllAtOnce("rulemaker cluster adopt --switch");
      await(
          "the members are online", () -> new RulemakerStack().isSettled(lab, FIRST, plan.hosts()));
      run(FIRST, "rulemaker cluster adopt --finish");
      await("fencing works", () -> lab.attempt(FIRST, "rulemaker", "fence", "check").succeeded());
      assertEquals(before, onAll(IDENTITY), "after the adoption");

      onAll("rulemaker cluster adopt --back --switch");
      awaitPacemaker();
      run(FIRST, "rulemaker cluster adopt --back --finish");
      awaitPacemaker();
      assertEquals(before, onAll(IDENTITY), "after the hand-back");
      onAll("systemctl is-active sbd");
      String options = run(FIRST, "cibadmin --query --scope crm_config");
      assertTrue(options.contains("\"stonith-enabled\" value=\"true\""), options);
      assertFalse(options.matches("(?s).*(adoption|maintenance).*"), options);
    }
  }

  private void startPacemaker(String disk, String fencing) throws LabException, IOException {
    String functions = Files.readString(FUNCTIONS) + "\n";
    lab.script(Lab.CLIENT, functions + "archive_pacemaker " + lab.sharedDirectory());
    onAll(functions + "unpack_pacemaker");
    PhysicalServers.imitate(lab);
    pacemaker.install(lab);
    if (!disk.isEmpty()) {
      run(FIRST, "sbd -d " + disk + " -1 10 -4 20 create");
    }
    onAll(functions + "start_pacemaker " + disk);
    awaitPacemaker();
    pacemaker.load(lab, FIRST, SERVICE + fencing + "property stonith-enabled=true\n");
    run(FIRST, "crm_ticket --ticket sales --grant --force; crm_resource --wait");
    for (String host : lab.plan().hostNames()) {
      await("db runs on " + host, () -> lab.attempt(host, "test", "-e", "/run/db").succeeded());
    }
    awaitPacemaker();
    onAll("systemctl is-active sbd");
  }

  private void awaitPacemaker() throws LabException {
    await("Pacemaker is idle", () -> pacemaker.isSettled(lab, FIRST, lab.plan().hosts()));
  }

  private static void await(String what, WebCluster.Condition condition) throws LabException {
    WebCluster.await(what, LIMIT_MS, condition);
  }

  private List<String> onAll(String script) throws LabException {
    List<String> outputs = new ArrayList<>();
    for (String host : lab.plan().hostNames()) {
      outputs.add(run(host, script));
    }
    return outputs;
  }

  /** Runs a script as automation would, so that several hosts try to leave together. */
  private void onAllAtOnce(String script) throws InterruptedException, ExecutionException {
    List<FutureTask<String>> tasks =
        lab.plan().hostNames().stream()
            .map(host -> new FutureTask<>(() -> run(host, script)))
            .toList();
    tasks.forEach(task -> new Thread(task).start());
    for (FutureTask<String> task : tasks) {
      task.get();
    }
  }

  private String run(String host, String script) throws LabException {
    return lab.runWithin(Duration.ofMillis(LIMIT_MS), host, "bash", "-ec", script);
  }
}
