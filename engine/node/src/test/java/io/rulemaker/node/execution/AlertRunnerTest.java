package io.rulemaker.node.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.controller.alert.Alert;
import io.rulemaker.controller.port.AlertEvent;
import io.rulemaker.controller.port.AlertEvent.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that alert agents are run with the event data. */
class AlertRunnerTest {
  /** A sample agent that the distribution ships. */
  private static final Path SAMPLE = Path.of("/usr/share/pacemaker/alerts/alert_file.sh.sample");

  private static final AlertEvent LOST =
      new AlertEvent(Kind.NODE, 1_500, Map.of("node", "s1", "nodeid", "1", "desc", "lost"));

  @TempDir Path directory;

  private static Alert alert(Path program, String recipient, Map<String, String> more) {
    return new Alert(
        "a", program.toString(), recipient, 10_000, "%s.%3N", Set.of(Kind.NODE), Set.of(), more);
  }

  private Path program(String name, String text) throws IOException {
    Path program = directory.resolve(name);
    Files.writeString(program, "#!/bin/sh\n" + text);
    return Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
  }

  private static void await(BooleanSupplier condition) throws InterruptedException {
    long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > endNanos) {
        fail("the condition was not met in time");
      }
      Thread.sleep(10);
    }
  }

  private static List<String> lines(Path file) {
    try {
      return Files.exists(file) ? Files.readAllLines(file) : List.of();
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  @Tag("system")
  void runsSampleAlertAgentFromTheDistribution() throws IOException, InterruptedException {
    assumeTrue(Files.exists(SAMPLE), "'" + SAMPLE + "' is not installed");
    Path agent = Files.copy(SAMPLE, directory.resolve("alert_file.sh"));
    Files.setPosixFilePermissions(agent, PosixFilePermissions.fromString("rwx------"));
    Path log = directory.resolve("alerts.log");
    try (AlertRunner runner =
        new AlertRunner(() -> List.of(alert(agent, log.toString(), Map.of())), "1")) {
      runner.dispatch(LOST);
      await(() -> lines(log).stream().anyMatch(line -> line.contains("lost")));
    }
    String line = lines(log).get(lines(log).size() - 1);
    assertTrue(line.contains("s1") && line.contains("1.500"), line);
  }

  @Test
  void passesAlertVariablesAndConfiguredAttributes() throws IOException, InterruptedException {
    Path out = directory.resolve("out");
    Path agent = program("agent", "env | sort > $0.$$ && mv $0.$$ " + out + "\n");
    try (AlertRunner runner =
        new AlertRunner(() -> List.of(alert(agent, "root", Map.of("mail", "x"))), "7")) {
      runner.dispatch(LOST);
      await(() -> Files.exists(out));
    }
    List<String> reported =
        lines(out).stream()
            .filter(line -> line.startsWith("CRM_alert_") || line.startsWith("mail"))
            .toList();
    assertEquals(
        List.of(
            "CRM_alert_desc=lost",
            "CRM_alert_kind=node",
            "CRM_alert_node=s1",
            "CRM_alert_node_sequence=1",
            "CRM_alert_nodeid=1",
            "CRM_alert_recipient=root",
            "CRM_alert_timestamp=1.500",
            "CRM_alert_timestamp_epoch=1",
            "CRM_alert_timestamp_usec=500000",
            "CRM_alert_version=7",
            "mail=x"),
        reported);
  }

  @Test
  void skipsAgentForUnselectedEventKind() throws IOException, InterruptedException {
    Path out = directory.resolve("out");
    Path agent = program("agent", "echo $CRM_alert_kind >> " + out + "\n");
    try (AlertRunner runner = new AlertRunner(() -> List.of(alert(agent, null, Map.of())), "1")) {
      runner.dispatch(new AlertEvent(Kind.FENCING, 0, Map.of()));
      runner.dispatch(LOST);
      await(() -> !lines(out).isEmpty());
    }
    assertEquals(List.of("node"), lines(out));
  }

  @Test
  void deliversAllEventsWithinConcurrencyLimit() throws IOException, InterruptedException {
    int count = 12;
    Path out = directory.resolve("out");
    Path busy = Files.createDirectory(directory.resolve("busy"));
    Path agent =
        program(
            "agent",
            "touch "
                + busy
                + "/$$; sleep 0.05; echo $(ls "
                + busy
                + " | wc -l) >> "
                + out
                + "; rm "
                + busy
                + "/$$\n");
    try (AlertRunner runner = new AlertRunner(() -> List.of(alert(agent, null, Map.of())), "1")) {
      for (int i = 0; i < count; i++) {
        runner.dispatch(LOST);
      }
      await(() -> lines(out).size() == count);
    }
    int max = lines(out).stream().mapToInt(line -> Integer.parseInt(line.strip())).max().orElse(0);
    assertTrue(max <= AlertRunner.MAX_CONCURRENT_AGENTS, "concurrent agents:  " + max);
  }

  @Test
  void deliversNextEventAfterAgentFails() throws IOException, InterruptedException {
    Path out = directory.resolve("out");
    Path agent = program("agent", "echo x >> " + out + "; echo no mail server >&2; exit 3\n");
    Path missing = directory.resolve("missing");
    try (AlertRunner runner =
        new AlertRunner(
            () -> List.of(alert(missing, null, Map.of()), alert(agent, null, Map.of())), "1")) {
      runner.dispatch(LOST);
      runner.dispatch(LOST);
      await(() -> lines(out).size() == 2);
    }
    assertFalse(Files.exists(missing));
  }

  @Test
  void hungSecretDelaysOnlyItsOwnAlert() throws IOException, InterruptedException {
    Path out = directory.resolve("out");
    Path agent = program("agent", "echo $CRM_alert_recipient >> " + out);
    Alert other =
        new Alert(
            "b", agent.toString(), "other", 10_000, "%s", Set.of(Kind.NODE), Set.of(), Map.of());
    List<Alert> alerts = List.of(alert(agent, "{secret:a}", Map.of()), other);
    CompletableFuture<String> mount = new CompletableFuture<>();
    try (AlertRunner runner = new AlertRunner(() -> alerts, "1", name -> mount.join())) {
      runner.dispatch(LOST);
      await(() -> lines(out).equals(List.of("other")));
      mount.complete("late");
      await(() -> lines(out).equals(List.of("other", "late")));
    }
  }

  @Test
  void resolvesSecretsInConfigurationButNotInEvent() throws IOException, InterruptedException {
    Path out = directory.resolve("out");
    Path agent =
        program(
            "agent", "echo $CRM_alert_recipient $key $CRM_alert_desc > $0.$$ && mv $0.$$ " + out);
    Alert alert = alert(agent, "{secret:a}", Map.of("key", "{secret:b}"));
    try (AlertRunner runner = new AlertRunner(() -> List.of(alert), "1", name -> name + "-value")) {
      runner.dispatch(new AlertEvent(Kind.NODE, 1_500, Map.of("desc", "{secret:c}")));
      await(() -> Files.exists(out));
    }
    assertEquals(List.of("a-value b-value {secret:c}"), lines(out));
  }
}
