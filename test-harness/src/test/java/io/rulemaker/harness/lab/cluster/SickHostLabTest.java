package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.rulemaker.harness.ServiceReadme;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.scheduler.config.LossDetection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Takes something away from the leader and a follower for 20 s. No node may be fenced, and
 * afterwards the cluster must notice a failure as quickly as before.
 */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SickHostLabTest {
  private static final List<String> HOSTS = List.of("node1", "node2", "node3");
  private static final long FAULT_MS = 20_000;

  /** The monitor interval plus 2 s. */
  private static final long RECOVERY_MS = 4_000;

  private static final String SERVICE = "$(pgrep -of 'java .* node run')";

  private static final String HEALTH = "curl -skf https://127.0.0.1:9443/health";

  /** The threads of the JVM, which the README does not list. */
  private static final String JVM_THREADS =
      "java|VM .*|Reference Handl|Finalizer|Signal Dispatch|Service Thread|Monitor Deflati"
          + "|C[12] CompilerThre|Sweeper thread|Notification Th|process reaper"
          + "|Native Heap Tri|.*Cleaner.*|CompletableFutu|ForkJoinPool.*|Thread-\\d+|GC .*|G1 .*";

  /** It maintains a node attribute, except in a shortage of tasks, where its stop would fail. */
  private static final String AGENT =
      """
      #!/bin/sh
      state=/run/sick.$OCF_RESOURCE_INSTANCE
      report() { [ -e /run/no-fork ] || crm_attribute -l reboot -n state -v $1; }
      case $1 in
        start) : > $state ;;
        stop) report stopped; exec rm -f $state ;;
        monitor) [ -e $state ] || exit 7; report running ;;
        meta-data) echo '<resource-agent name="Sick"><parameters/><actions/></resource-agent>' ;;
        *) exit 3 ;;
      esac
      """;

  private static final String PREPARATION =
      """
      mkdir -p /usr/lib/ocf/resource.d/test /etc/rulemaker/secrets
      cp /srv/share/Sick /usr/lib/ocf/resource.d/test/Local
      ln -s /srv/share/Sick /usr/lib/ocf/resource.d/test/Shared
      (umask 077; echo sesame > /etc/rulemaker/secrets/key)
      printf '#!/bin/sh\\nexec rulemaker node run > /run/log.pipe 2>&1\\n' > /var/lib/lab/service
      chmod +x /var/lib/lab/service
      mkfifo /run/log.pipe /run/silent
      setsid cat /run/log.pipe < /dev/null >> /var/log/rulemaker/service.log 2>&1 &
      echo $! > /run/reader.pid
      lab-service start
      """;

  private static final String CONFIGURATION =
      """
      primitive power stonith:fence_lab
      primitive db ocf:test:Local op monitor interval=2s timeout=30s op stop timeout=30s
      primitive shared ocf:test:Shared op monitor interval=2s timeout=5s on-fail=ignore
      primitive vault ocf:test:Local params key={secret:key} \\
        op monitor interval=2s timeout=5s on-fail=ignore
      primitive patient ocf:test:Local params key={secret:key} op monitor interval=2s timeout=30s
      clone patients patient
      clone dbs db
      clone shares shared
      clone vaults vault
      property stonith-enabled=true
      """;

  static final String HANG_MOUNT =
      """
      [ -e /dev/fuse ] || mknod /dev/fuse c 10 229
      exec 3<> /dev/fuse
      mount -i -t fuse -o fd=3,rootmode=40000,user_id=0,group_id=0,allow_other silent %s
      setsid sleep 600 < /dev/null > /dev/null 2>&1 &
      echo $! > /run/fuse.pid
      """;

  private LiveCluster cluster;
  private Lab lab;
  private List<String> sick;
  private List<String> powerLog;
  private JsonNode before;

  private interface HostAction {
    void run(String host) throws LabException, IOException;
  }

  @BeforeAll
  void start() throws LabException {
    cluster = LiveCluster.bare("sick", LabPlan.numbered(3), "prlimit", "/dev/fuse");
    lab = cluster.lab();
    new RulemakerStack().lossDetection(Duration.ofMillis(LossDetection.DEFAULT.ms())).install(lab);
    for (String host : HOSTS) {
      lab.script(host, "mkdir -p /srv/share");
      lab.write(host, "/srv/share/Sick", "755", AGENT);
      lab.script(host, PREPARATION);
    }
    cluster.settle();
    cluster.load("node1", CONFIGURATION);
    cluster.command("node1", "cluster", "console", "enable", "--port", "9443");
    before = cluster.status();
    String leader = before.path("leader").asText();
    sick = List.of(leader, lab.plan().hostsExcept(leader).get(0));
    powerLog = lab.powerLog();
  }

  @AfterAll
  void close() throws LabException {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void noThreads() throws LabException, IOException {
    limitTasks(0);
  }

  /** A process can be created, but the thread that awaits it may not. */
  @Test
  void oneSpareThread() throws LabException, IOException {
    limitTasks(1);
  }

  private void limitTasks(int spare) throws LabException, IOException {
    Path root = Path.of("/sys/fs/cgroup");
    Path groups = Files.isDirectory(root.resolve("pids")) ? root.resolve("pids") : root;
    String prefix = "sick" + ProcessHandle.current().pid();
    survive(
        host -> {
          lab.script(host, "touch /run/no-fork; sleep 0.5"); // Lets running agents exit.
          Path group = Files.createDirectory(groups.resolve(prefix + host));
          Files.writeString(group.resolve("cgroup.procs"), servicePid(host));
          int used = Integer.parseInt(Files.readString(group.resolve("pids.current")).strip());
          Files.writeString(group.resolve("pids.max"), "" + (spare == 0 ? 1 : used + spare));
        },
        host -> {},
        host -> {
          Path group = groups.resolve(prefix + host);
          Files.writeString(group.resolve("pids.max"), "max");
          lab.script(host, "rm /run/no-fork");
          cluster.await("the control group is empty", () -> dissolve(group));
        });
  }

  /** Moves the processes of a control group to its parent, and deletes it if none was added. */
  private static boolean dissolve(Path group) {
    try {
      for (String pid : Files.readAllLines(group.resolve("cgroup.procs"))) {
        Files.writeString(group.resolveSibling("cgroup.procs"), pid);
      }
      Files.delete(group);
      return true;
    } catch (IOException e) {
      return false; // An agent has started or exited in the meantime.
    }
  }

  /** Returns the ID that a host's service has on this machine. */
  private String servicePid(String host) throws LabException, IOException {
    String namespace = lab.script(host, "readlink /proc/self/ns/pid").strip();
    for (ProcessHandle process : lab.processes()) {
      Path proc = Path.of("/proc/" + process.pid());
      if (process.info().command().orElse("").endsWith("/java")
          && Files.readString(proc.resolve("cmdline")).contains("node\0run")
          && Files.readSymbolicLink(proc.resolve("ns/pid")).toString().equals(namespace)) {
        return Long.toString(process.pid());
      }
    }
    throw new AssertionError("no service on " + host);
  }

  @Test
  void noDescriptors() throws LabException, IOException {
    String starts = "grep -c \"Running operation 'patient.* start\" /var/log/rulemaker/service.log";
    String startsBefore = lab.script(sick.get(1), starts);

    survive(
        script("prlimit --nofile=8: --pid " + SERVICE),
        host -> {},
        script(
            "prlimit --nofile=$(prlimit -n -o HARD --noheadings --pid %1$s | xargs): --pid %1$s"
                .formatted(SERVICE)));

    assertEquals(startsBefore, lab.script(sick.get(1), starts), "a monitor waits for its secret");
  }

  @Test
  void hungGroupLookups() throws LabException, IOException {
    hangFile("/etc/group");
  }

  @Test
  void hungHostLookups() throws LabException, IOException {
    hangFile("/etc/hosts");
  }

  private void hangFile(String file) throws LabException, IOException {
    survive(
        script("mount --bind /run/silent " + file),
        host -> {
          assertRecovers(host);
          cluster.command(host, "property", "set", "cluster-delay=" + (60 + file.length()) + "s");
        },
        script("umount -l " + file + "; : <> /run/silent"));
  }

  @Test
  void hungMountWithAnAgent() throws LabException, IOException {
    hangMount("/srv/share");
  }

  @Test
  void hungMountWithASecret() throws LabException, IOException {
    hangMount("/etc/rulemaker/secrets");
  }

  @Test
  void hungTemporaryDirectory() throws LabException, IOException {
    hangMount("/tmp");
  }

  private void hangMount(String directory) throws LabException, IOException {
    survive(
        script(HANG_MOUNT.formatted(directory)),
        this::assertRecovers,
        script("kill $(cat /run/fuse.pid); umount -l " + directory));
  }

  @Test
  void blockedLog() throws LabException, IOException {
    survive(
        script(
            "kill -STOP $(cat /run/reader.pid); yes '' | dd of=/run/log.pipe oflag=nonblock 2> /dev/null || :"),
        this::assertRecovers,
        script("kill -CONT $(cat /run/reader.pid)"));
  }

  @Test
  void codeOfTheServiceCannotBeEvicted() throws LabException {
    for (String host : sick) {
      String mappings = lab.script(host, "grep -A30 'r-xp.*libjvm.so' /proc/" + SERVICE + "/smaps");
      assertEquals(field(mappings, "Size"), field(mappings, "Rss"));
      assertTrue(field(mappings, "VmFlags").contains(" lo "), mappings);
    }
  }

  private static String field(String text, String name) {
    String line =
        text.lines().filter(each -> each.startsWith(name + ":")).findFirst().orElseThrow();
    return line.substring(name.length() + 1).stripLeading();
  }

  @Test
  void readmeListsEveryThreadAndBulkWorkIsNotRealTime() throws LabException, IOException {
    Set<String> listed = ServiceReadme.firstColumn("Threads");
    List<String> threads =
        lab.script(sick.get(0), "ps -L -o cls=,comm= -p " + SERVICE)
            .lines()
            .map(String::strip)
            .toList();
    assertEquals(
        List.of(),
        threads.stream()
            .map(line -> line.substring("RR ".length()))
            .filter(name -> !name.matches(JVM_THREADS))
            .filter(name -> listed.stream().noneMatch(pattern -> isNamed(name, pattern)))
            .toList());
    assertTrue(
        threads.containsAll(List.of("RR heartbeats", "RR member", "TS disk-writer", "TS query")),
        threads.toString());
    assertTrue(threads.stream().anyMatch(line -> line.startsWith("TS Camel")), threads.toString());
  }

  /** The kernel keeps only the first 15 characters of a name. */
  private static boolean isNamed(String name, String pattern) {
    String suffix = pattern.startsWith("*") ? pattern.substring(1) : "";
    Matcher matcher =
        Pattern.compile(suffix.isEmpty() ? pattern.replace("*", ".*") : "[a-z]+" + suffix)
            .matcher(name);
    return matcher.matches() || (name.length() == 15 && matcher.hitEnd());
  }

  private HostAction script(String text) {
    return host -> lab.script(host, text);
  }

  private void survive(HostAction begin, HostAction meanwhile, HostAction end)
      throws LabException, IOException {
    List<String> affected = new ArrayList<>();
    try {
      for (String host : sick) {
        begin.run(host);
        affected.add(host);
      }
      Lab.pause(FAULT_MS / 2);
      long startNs = System.nanoTime();
      for (String host : sick) {
        lab.attempt(
            host, "sh", "-c", "for i in 1 2 3 4 5 6 7 8; do " + HEALTH + " -m 1 & done; wait");
        meanwhile.run(host);
      }
      Lab.pause(
          Math.max(1, FAULT_MS / 2 - Duration.ofNanos(System.nanoTime() - startNs).toMillis()));
    } finally {
      for (String host : affected) {
        end.run(host);
      }
    }
    cluster.settle();
    for (String host : sick) {

      cluster.await(host + " is healthy", () -> lab.attempt(host, "sh", "-c", HEALTH).succeeded());
      assertRecovers(host);
      lab.script(
          host,
          "PATH=/var/lib/rulemaker/tools:$PATH; crm_mon -1 && cibadmin -Q && crm_node -l"
              + " && crm_resource --list && crm_attribute -l reboot -n state -G && rulemaker resource cleanup");
    }
    cluster.settle();
    assertEquals(powerLog, lab.powerLog());
    JsonNode after = cluster.status();
    for (String field : List.of("leader", "term", "members")) {
      assertEquals(before.get(field), after.get(field), field);
    }
  }

  private void assertRecovers(String host) throws LabException, IOException {
    Path state = lab.file(host, "/run/sick.db");
    cluster.await("db runs on " + host, () -> Files.exists(state));
    Files.delete(state);
    cluster.await("db is restarted on " + host, RECOVERY_MS, () -> Files.exists(state));
  }
}
