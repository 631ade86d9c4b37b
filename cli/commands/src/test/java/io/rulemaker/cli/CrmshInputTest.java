package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cli.console.Console;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how commands read cluster files in crmsh syntax, including legacy properties. */
class CrmshInputTest {
  /** Two nodes with fencing disabled. */
  static final String TWO_NODES = "node 1: n1\nnode 2: n2\nproperty stonith-enabled=false\n";

  @TempDir Path directory;
  private String output;

  @Test
  void fileCommandsAcceptCrmshSyntax() throws IOException {
    String text = TWO_NODES + "group g a b\nprimitive a Dummy\nprimitive b Dummy\n";
    assertEquals(0, run(text, "simulate", "-R"));
    assertMentions("* Online: [ n1 n2 ]", "* Start      b ");
    assertEquals(0, run(text, "verify"));
    assertEquals(0, run(text, "explain", "a"));
    assertMentions("will be started on n1");
  }

  @Test
  void dryRunAssumesThatNodesAreOnline() throws IOException {
    assertEquals(0, runOnFile("node", "standby", "n1", "--dry-run"), () -> output);
    assertTrue(output.matches("(?s).*Start +a +\\( +n2 \\).*"), output);

    Path saved = directory.resolve("saved.xml");
    assertEquals(0, runOnFile("configure", "save", "xml", saved.toString()), () -> output);
    assertFalse(Files.readString(saved).contains("node_state"));
  }

  @Test
  void reportsCrmshErrorsWithLineNumber() throws IOException {
    assertEquals(65, run("primitive a Dummy\nprimitive a lsb:a\n", "verify"));
    assertMentions("cluster.txt: line 2: 'a' is already defined on line 1");
    assertEquals(65, run("Dear reader,\nit's only a letter\n", "verify"));
    assertMentions("unrecognized format; expected a CIB in XML, or a crmsh");
  }

  @Test
  void acceptsWindowsTextFileButRejectsEmptyFile() throws IOException {
    String text = "\uFEFF" + TWO_NODES + "primitive a Dummy\n";
    assertEquals(0, run(text.replace("\n", "\r\n"), "verify"));
    assertEquals(65, run("", "verify"));
    assertMentions("the file is empty");
  }

  @Test
  void readsStandardInputIfTheFileIsADash() {
    InputStream before = System.in;
    StringWriter out = new StringWriter();
    PrintWriter writer = new PrintWriter(out);
    try {
      System.setIn(new ByteArrayInputStream(TWO_NODES.getBytes(StandardCharsets.UTF_8)));
      assertEquals(0, Main.run(new String[] {"verify", "-x", "-"}, new Console(writer, writer)));
    } finally {
      System.setIn(before);
    }
    assertTrue(out.toString().contains("fencing is disabled"), out::toString);
  }

  /**
   * Verifies that {@code default-resource-stickiness} and {@code is-managed-default} become
   * resource defaults.
   */
  @Test
  void convertsLegacyPropertiesToResourceDefaults() throws IOException {
    String text = TWO_NODES + "primitive a Dummy\nlocation l a 50: n1\nproperty ";
    run(text + "default-resource-stickiness=100", "simulate", "-S", "-O", directory + "/x.xml");
    assertTrue(
        Files.readString(directory.resolve("x.xml")).contains("name=\"resource-stickiness\""));
    run(text + "is-managed-default=false", "simulate", "-R");
    assertFalse(output.contains("Start "), output);
  }

  @Test
  void legacyStickinessPropertyPreventsFailback() {
    StringWriter out = new StringWriter();
    PrintWriter writer = new PrintWriter(out);
    String scenario = "src/test/resources/cases/old-stickiness.yaml";
    assertEquals(
        0, Main.run(new String[] {"replay", scenario}, new Console(writer, writer)), out::toString);
  }

  private int run(String cluster, String... arguments) throws IOException {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(
        1, List.of("-x", Files.writeString(directory.resolve("cluster.txt"), cluster).toString()));
    return execute(all);
  }

  private int runOnFile(String... arguments) throws IOException {
    Path file = Files.writeString(directory.resolve("a.crm"), TWO_NODES + "primitive a Dummy\n");
    List<String> all = new ArrayList<>(List.of("-f", file.toString()));
    all.addAll(List.of(arguments));
    return execute(all);
  }

  private int execute(List<String> all) {
    StringWriter out = new StringWriter();
    PrintWriter writer = new PrintWriter(out);
    int code = Main.run(all.toArray(String[]::new), new Console(writer, writer));
    writer.flush();
    output = out.toString();
    return code;
  }

  private void assertMentions(String... parts) {
    for (String part : parts) {
      assertTrue(output.contains(part), part + "\n" + output);
    }
  }
}
