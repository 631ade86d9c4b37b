package io.rulemaker.cli;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.ExitCodes;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Edits files while {@code replay --watch} or {@code policy test --watch} runs. */
@Timeout(300)
class WatchOptionTest {
  private static final String CLUSTER =
      """
      node 1: n1
      property stonith-enabled=false
      primitive db ocf:heartbeat:Dummy
      """;
  private static final String STOPPED = CLUSTER.strip() + " meta target-role=Stopped\n";
  private static final String BAN =
      """
      import io.rulemaker.rules.fact.ClusterNode;
      import io.rulemaker.rules.place.NodeBan;
      rule "ban" when ClusterNode( $n : name, name == "NODE" )
      then insertLogical( new NodeBan( "db", $n, "" ) ); end
      """;

  @TempDir Path directory;
  private final StringWriter out = new StringWriter();
  private final Console console = new Console(new PrintWriter(out), new PrintWriter(out));
  private Thread command;
  private int consumed;

  @AfterEach
  void interruptCommand() throws InterruptedException {
    if (command != null) {
      command.interrupt();
      command.join();
    }
  }

  private static String scenario(String title, String cluster) {
    return "title: %s\ncluster: %s\nsteps:\n  - expect: {running: {db: n1}}\n"
        .formatted(title, cluster);
  }

  /** Saves a file as an editor does, by renaming a temporary file. */
  private String save(String name, String text) throws IOException {
    Path temporary = Files.writeString(directory.resolve("temporary"), text);
    return Files.move(temporary, directory.resolve(name), ATOMIC_MOVE).toString();
  }

  private void start(String... arguments) {
    command = new Thread(() -> Main.run(arguments, console));
    command.start();
  }

  /** Waits for the end of the next run, and returns its output. */
  private String nextRun() throws InterruptedException {
    String end = "Waiting for changes; press Ctrl-C to exit.\n";
    while (out.toString().indexOf(end, consumed) < 0) {
      assertTrue(command.isAlive(), out::toString);
      Thread.sleep(10);
    }
    int from = consumed;
    consumed = out.toString().indexOf(end, from) + end.length();
    return out.toString().substring(from, consumed - end.length());
  }

  private void assertNextRunPrints(String text) throws InterruptedException {
    String output = nextRun();
    assertTrue(output.contains(text), output);
  }

  @Test
  void followsTheFilesOfAScenarioThroughErrors() throws Exception {
    start("replay", "--watch", "-q", save("s.yaml", scenario("first", "a.crm")));
    assertNextRunPrints("cannot read 'a.crm'");
    save("a.crm", CLUSTER);
    assertNextRunPrints("PASSED  first");
    save("s.yaml", "steps: [");
    assertNextRunPrints("invalid YAML");
    save(
        "s.yaml",
        scenario("second", "a.crm") + "  - configure: b.crm\n    expect: {stopped: db}\n");
    assertNextRunPrints("b.crm");
    save("b.crm", STOPPED);
    assertNextRunPrints("PASSED  second");
  }

  @Test
  void repeatsOnlyAffectedScenariosButReportsAll() throws Exception {
    save("a.crm", CLUSTER);
    save("a.yaml", scenario("first", "a.crm"));
    save("b.crm", STOPPED);
    Path report = directory.resolve("report.xml");
    start("replay", "--watch", "-q", "--junit=" + report, directory.toString());
    assertNextRunPrints("PASSED  first");

    save("b.yaml", scenario("second", "b.crm"));
    String output = nextRun();
    assertTrue(output.matches("(?s)FAILED  second.*1 of 2 scenarios passed\n"), output);
    assertFalse(output.contains("first"), output);
    assertTrue(Files.readString(report).matches("(?s).*\"first\".*\"second\".*"));

    Files.delete(directory.resolve("b.yaml"));
    nextRun();
    assertFalse(Files.readString(report).contains("second"));
  }

  @Test
  void printsJsonAndWritesThePageForEachRun() throws Exception {
    save("a.crm", CLUSTER);
    Path page = directory.resolve("page.html");
    start("replay", "--watch", "--json", "--html=" + page, save("s.yaml", scenario("s", "a.crm")));
    assertTrue(new ObjectMapper().readTree(nextRun()).at("/0/passed").asBoolean());
    assertFalse(Files.readString(page).contains("db runs on no node"));

    save("a.crm", STOPPED);
    JsonNode failures = new ObjectMapper().readTree(nextRun()).at("/0/failures");
    assertEquals(List.of("db runs on no node"), failures.findValuesAsText("actual"));
    assertTrue(Files.readString(page).contains("db runs on no node"));
  }

  @Test
  void exitsAtOnceIfArgumentsAreInvalid() {
    String[] arguments = {"replay", "--watch", "--html=page.html", "a.yaml", "b.yaml"};
    assertEquals(ExitCodes.USAGE, Main.run(arguments, console));
  }

  @Test
  @Tag("system")
  void replaysWhenPolicyIsAddedEditedOrRemoved() throws Exception {
    save("a.crm", CLUSTER);
    start("replay", "--watch", "-q", save("s.yaml", scenario("s", "a.crm") + "policies: [.]\n"));
    assertNextRunPrints("PASSED");
    save("p.drl", BAN.replace("NODE", "n1"));
    assertNextRunPrints("FAILED");
    save("p.drl", "rule");
    assertNextRunPrints("p.drl:1");
    Files.delete(directory.resolve("p.drl"));
    assertNextRunPrints("PASSED");
  }

  @Test
  @Tag("system")
  void repeatsPolicyTestsWhenPolicyOrTestIsSaved() throws Exception {
    save("p.drl", BAN.replace("NODE", "n2"));
    start("policy", "test", "--watch", directory.toString());
    assertNextRunPrints("No tests found");
    save("t.yaml", "- {given: [ClusterNode: {name: n1}], expect: [NodeBan]}\n");
    assertNextRunPrints("0 passed, 1 failed");
    save("p.drl", BAN.replace("NODE", "n1"));
    assertNextRunPrints("1 passed, 0 failed");
  }

  @Test
  void ignoresLockFilesOfEditors() throws Exception {
    save("a.crm", CLUSTER);
    save("s.yaml", scenario("locked", "a.crm") + "policies: [.]\n");
    save("ban.drl", BAN.replace("NODE", "other"));
    for (String name : List.of(".#s.yaml", ".#ban.drl")) {
      Files.createSymbolicLink(directory.resolve(name), Path.of("user@host.1"));
    }

    assertEquals(
        0, Main.run(new String[] {"replay", "-q", directory.toString()}, console), "" + out);
  }
}
