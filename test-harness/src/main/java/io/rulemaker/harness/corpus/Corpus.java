package io.rulemaker.harness.corpus;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A directory of recorded clusters. {@code xml/}, {@code summary/}, {@code exp/} and {@code
 * scores/} hold each cluster's input and expected output. An optional {@code cases.tsv} lists the
 * cases with their tier and arguments.
 */
public record Corpus(Path directory, List<CorpusCase> cases) {
  private static final Pattern TIME = Pattern.compile("-t\\s+(\"[^\"]*\"|'[^']*'|\\S+)");

  /**
   * Opens a corpus.
   *
   * @throws IOException if the directory is not a corpus, or cannot be read
   */
  public static Corpus open(Path directory) throws IOException {
    Path index = directory.resolve("cases.tsv");
    return new Corpus(
        directory, Files.exists(index) ? listedCases(index) : discoveredCases(directory));
  }

  /**
   * Discovers the cases of a corpus without {@code cases.tsv}: one tier 0 case per input that has
   * all its expected output files. Skips inputs that have date rules but no execution date.
   */
  private static List<CorpusCase> discoveredCases(Path directory) throws IOException {
    List<CorpusCase> cases = new ArrayList<>();
    try (DirectoryStream<Path> inputs =
        Files.newDirectoryStream(directory.resolve("xml"), "*.xml")) {
      for (Path input : inputs) {
        String name = input.getFileName().toString().replaceFirst("\\.xml$", "");
        CorpusCase found = new CorpusCase(name, 0, null);
        String cib = Files.readString(input, StandardCharsets.ISO_8859_1);
        boolean needsTime = cib.contains("<date_expression") && !cib.contains("execution-date=");
        if (!needsTime
            && Stream.of("summary", "exp", "scores")
                .allMatch(part -> Files.exists(file(directory, part, found)))) {
          cases.add(found);
        }
      }
    }
    cases.sort(Comparator.comparing(CorpusCase::name));
    return cases;
  }

  private static List<CorpusCase> listedCases(Path index) throws IOException {
    List<CorpusCase> cases = new ArrayList<>();
    List<String> lines = Files.readAllLines(index, StandardCharsets.UTF_8);
    for (String line : lines.subList(1, lines.size())) {
      String[] columns = line.split("\t", -1);
      if (columns.length > 2) {
        cases.add(new CorpusCase(columns[0], Integer.parseInt(columns[1]), time(columns[2])));
      }
    }
    return cases;
  }

  private static String time(String arguments) {
    Matcher matcher = TIME.matcher(arguments);
    return matcher.find() ? matcher.group(1).replaceAll("^[\"']|[\"']$", "") : null;
  }

  /** Returns the path of a case's recorded cluster. */
  public Path input(CorpusCase corpusCase) {
    return file(directory, "xml", corpusCase);
  }

  /** Returns the expected output of a case. */
  public CaseOutput expected(CorpusCase corpusCase) throws IOException {
    return new CaseOutput(
        Files.readString(file(directory, "summary", corpusCase)),
        Files.readString(file(directory, "exp", corpusCase)),
        Files.readString(file(directory, "scores", corpusCase)),
        null);
  }

  private static Path file(Path directory, String part, CorpusCase corpusCase) {
    return directory.resolve(part).resolve(corpusCase.name() + "." + part);
  }
}
