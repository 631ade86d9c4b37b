package io.rulemaker.harness.corpus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which cases are found in a corpus directory. */
class CorpusDirectoryTest {
  private static final String[] OUTPUT = {"summary", "exp", "scores", "dot"};

  @TempDir Path directory;

  private void add(String name, String cib, String... outputs) throws IOException {
    write("xml", name, cib);
    for (String part : outputs) {
      write(part, name, part + " of " + name);
    }
  }

  private void write(String part, String name, String text) throws IOException {
    Path parent = Files.createDirectories(directory.resolve(part));
    Files.writeString(parent.resolve(name + "." + part), text);
  }

  @Test
  void discoverySkipsCasesThatLackExpectedOutputOrExecutionDate() throws IOException {
    add("plain", "<cib/>", OUTPUT);
    add("dated", "<cib execution-date='1'><date_expression/></cib>", OUTPUT);
    add("undated", "<cib><date_expression/></cib>", OUTPUT);
    add("incomplete", "<cib/>", "summary");

    Corpus corpus = Corpus.open(directory);

    assertEquals(List.of("dated", "plain"), corpus.cases().stream().map(CorpusCase::name).toList());
    assertEquals(
        new CaseOutput("summary of plain", "exp of plain", "scores of plain", null),
        corpus.expected(corpus.cases().get(1)));
  }

  @Test
  void readsCasesFromIndexFileIfPresent() throws IOException {
    add("plain", "<cib/>", OUTPUT);
    add("undated", "<cib><date_expression/></cib>", OUTPUT);
    Files.writeString(
        directory.resolve("cases.tsv"), "name\ttier\targs\nundated\t3\t-t 2026-01-01\n");

    assertEquals(
        List.of(new CorpusCase("undated", 3, "2026-01-01")), Corpus.open(directory).cases());
  }

  @Test
  void rejectsDirectoryWithoutInputs() {
    assertThrows(IOException.class, () -> Corpus.open(directory));
  }
}
