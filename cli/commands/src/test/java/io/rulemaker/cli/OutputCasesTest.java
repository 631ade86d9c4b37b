package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cli.console.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks command output for example cluster configurations. The cases are in {@code
 * resources/cases}.
 *
 * <pre>
 * === title                        starts a case
 * file.xml, or crmsh statements    the cluster; or file.yaml, a failure scenario for 'replay'
 * ! OPTIONS                        simulates a transition; later commands use its result
 * $ explain web n1                 a command that must exit with 0; '$1 verify' must exit with 1
 * + text                           the output must contain this text
 * - text                           the output must not contain this text
 * </pre>
 */
class OutputCasesTest {
  private static final Path DIRECTORY = Path.of("src/test/resources/cases");

  @TempDir Path scratch;

  @TestFactory
  Stream<DynamicTest> producesExpectedOutputForEachCase() throws IOException {
    List<DynamicTest> tests = new ArrayList<>();
    try (Stream<Path> files = Files.list(DIRECTORY)) {
      for (Path file : files.filter(f -> f.toString().endsWith(".txt")).sorted().toList()) {
        for (String text : ("\n" + Files.readString(file)).split("\n=== ")) {
          if (!text.isBlank()) {
            List<String> lines = text.lines().toList();
            tests.add(
                DynamicTest.dynamicTest(
                    file.getFileName() + ": " + lines.get(0),
                    () -> new Case().run(lines.subList(1, lines.size()))));
          }
        }
      }
    }
    return tests.stream();
  }

  /** One test case: its cluster and the output of the last command. */
  private final class Case {
    private final StringBuilder cluster = new StringBuilder();
    private Path file;
    private String output;

    void run(List<String> lines) throws IOException {
      for (String line : lines) {
        if (line.startsWith("! ") || line.equals("!")) {
          Path next = Files.createTempFile(scratch, "after", ".xml");
          ask(0, "simulate -S -O " + next + line.substring(1));
          file = next;
        } else if (line.matches("\\$\\d* .*")) {
          String code = line.substring(1, line.indexOf(' '));
          ask(code.isEmpty() ? 0 : Integer.parseInt(code), line.substring(line.indexOf(' ') + 1));
        } else if (line.startsWith("+ ") || line.startsWith("- ")) {
          assertNotNull(output, "a command comes before " + line);
          assertEquals(
              line.startsWith("+"), output.contains(line.substring(2)), line + "\n" + output);
        } else {
          cluster.append(line).append('\n');
        }
      }
      assertNotNull(output, "the case runs no command");
    }

    private void ask(int code, String command) throws IOException {
      if (file == null) {
        String text = cluster.toString().strip();
        file =
            text.matches("\\S+\\.(xml|yaml)")
                ? DIRECTORY.resolve(text)
                : Files.writeString(Files.createTempFile(scratch, "cluster", ".crm"), text);
      }
      List<String> words = new ArrayList<>(List.of(command.strip().split(" +")));
      boolean failure = file.toString().endsWith(".yaml");
      words.addAll(1, failure ? List.of(file.toString()) : List.of("-x", file.toString()));
      StringWriter out = new StringWriter();
      PrintWriter writer = new PrintWriter(out);
      int ended = Main.run(words.toArray(String[]::new), new Console(writer, writer));
      writer.flush();
      output = out.toString();
      assertTrue(ended == code, () -> command + " ended with " + ended + "\n" + output);
    }
  }
}
