package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cli.console.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that someone else's files can neither quote private files nor control the terminal. */
class UntrustedFilesTest {
  private static final String CLUSTER = "cluster: \"node 1: n1\\n\"\n";

  @TempDir Path directory;
  private Path project;
  private final StringWriter output = new StringWriter();

  @BeforeEach
  void createFiles() throws IOException {
    project = Files.createDirectory(directory.resolve("received"));
    for (String name : new String[] {"private", "private.drl", "received/.private"}) {
      Files.writeString(directory.resolve(name), "CANARY\n");
    }
  }

  private int run(String... arguments) {
    return Main.run(arguments, new Console(new PrintWriter(output), new PrintWriter(output)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        CLUSTER + "policies: [../private]\nsteps: [wait: 1s]",
        CLUSTER + "policies: [../private.drl]\nsteps: [wait: 1s]",
        CLUSTER + "policies: [..]\nsteps: [wait: 1s]",
        CLUSTER + "policies: [.private]\nsteps: [wait: 1s]",
        CLUSTER + "steps: [policies: [link]]",
        CLUSTER + "steps: [configure: ../private]",
        "cluster: ../private\nsteps: [wait: 1s]",
        "cluster: link\nsteps: [wait: 1s]"
      })
  void scenarioDoesNotQuoteForeignFile(String text) throws IOException {
    Files.createSymbolicLink(project.resolve("link"), directory.resolve("private"));
    String scenario = Files.writeString(project.resolve("scenario.yaml"), text).toString();

    assertEquals(65, run("replay", scenario), output::toString);
    assertEquals(65, run("policy", "test", project.toString()), output::toString);

    assertTrue(output.toString().contains("outside the scenario's directory"), output::toString);
    assertFalse(output.toString().contains("CANARY"), output::toString);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cluster: ../../real.crm\nsteps: [wait: 1s]",
        CLUSTER + "steps: [configure: ../../real.crm]",
        CLUSTER + "policies: [../../real.drl]\nsteps: [wait: 1s]"
      })
  void scenarioUsesValidFileOnlyWithinItsProject(String text) throws IOException {
    Files.writeString(directory.resolve("real.crm"), "node 1: n1\nprimitive CANARY Dummy\n");
    Files.writeString(directory.resolve("real.drl"), "// CANARY\npackage site;\n");
    Path scenarios = Files.createDirectory(project.resolve("scenarios"));
    String scenario = Files.writeString(scenarios.resolve("a.yaml"), text).toString();

    assertEquals(65, run("replay", scenario), output::toString);
    assertEquals(65, run("explore", scenario), output::toString);
    assertFalse(output.toString().contains("CANARY"), output::toString);

    Files.createDirectory(directory.resolve(".git"));
    assertEquals(0, run("replay", scenario), output::toString);
  }

  @ParameterizedTest
  @ValueSource(strings = {"link.drl", "link.yaml"})
  void projectDoesNotQuoteLinkedFile(String name) throws IOException {
    Files.createSymbolicLink(project.resolve(name), directory.resolve("private"));
    assertEquals(65, run("policy", "test", project.toString()), output::toString);
    assertFalse(output.toString().contains("CANARY"), output::toString);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "policy check @",
        "policy check @/link.drl",
        "simulate -x @/valid.crm --policy @",
        "replay @/link.yaml",
        "explore @/link.yaml",
        "verify -x @/link.crm",
        "-f @/link.crm status"
      })
  void commandDoesNotQuoteTargetOfLink(String command) throws IOException {
    Path secret = Files.writeString(directory.resolve("secret"), "CANARY: x\n");
    for (String name : new String[] {"link.drl", "link.yaml", "link.crm"}) {
      Files.createSymbolicLink(project.resolve(name), secret);
    }
    Files.writeString(project.resolve("valid.crm"), "node 1: n1\n");

    run(command.replace("@", project.toString()).split(" "));

    assertTrue(output.toString().contains("link to a file"), output::toString);
    assertFalse(output.toString().contains("CANARY"), output::toString);
  }

  @Test
  void neverContactsDevicesOrIntegrationsOfFile() throws IOException {
    String file = Files.writeString(project.resolve("a.crm"), "node 1: n1\n").toString();
    assertEquals(64, run("-f", file, "fence", "check"), output::toString);
    assertEquals(64, run("-f", file, "integration", "test", "a"), output::toString);
  }

  @Test
  void escapesControlCharacters() throws IOException {
    Path scenario =
        Files.writeString(
            project.resolve("scenario.yaml"),
            CLUSTER + "title: \"a\\e[2J\\r\\x9b\\a\\u202eb\"\nsteps: [wait: 1s]");
    run("replay", scenario.toString());
    run("replay", "--json", scenario.toString());
    run("verify", "-x", Files.writeString(project.resolve("a.crm"), "no\u001b]0;x\n").toString());

    assertTrue(
        output.toString().contains("a\\u001b[2J\\u000d\\u009b\\u0007\\u202eb"), output::toString);
    assertFalse(output.toString().matches("(?s).*[\\p{Cc}&&[^\n]].*"), output::toString);
  }
}
