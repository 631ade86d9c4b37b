package io.rulemaker.harness.check;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Prints the final summary of {@code ./check}: failed tests, skipped tests with their reasons, and
 * coverage. The summary must also work when the build fails, so this class runs from source and
 * uses only the JDK.
 */
public final class CheckSummary {
  private static final String COVERAGE_CSV = "target/coverage/coverage.csv";
  private static final String NO_REASON = "no reason given";

  /** The tests that a run of {@code ./check} selects. */
  enum Tier {
    DEFAULT("./check --system runs the tests that need other programs or root."),
    SYSTEM("./check --all also runs the long tests."),
    ALL("All tiers were run.");

    private final String otherTests;

    Tier(String otherTests) {
      this.otherTests = otherTests;
    }

    /** The corpus is not part of the repository, so a new clone must pass without it. */
    boolean allowsSkip(String reason) {
      return this == DEFAULT && reason.startsWith("no conformance corpus");
    }
  }

  private final Path root;
  private final PrintStream out;
  private final List<String> failed = new ArrayList<>();
  private final Map<String, List<String>> skippedByReason = new TreeMap<>();
  private int passed;

  CheckSummary(Path root, PrintStream out) {
    this.root = root;
    this.out = out;
  }

  /**
   * Summarizes the build in the working directory, and exits with 0 if it passed, otherwise with 1.
   *
   * @param args the exit code of Maven, and the name of the {@link Tier}
   */
  public static void main(String[] args) throws IOException, ParserConfigurationException {
    CheckSummary summary = new CheckSummary(Path.of("."), System.out);
    System.exit(summary.print(Integer.parseInt(args[0]), Tier.valueOf(args[1])) ? 0 : 1);
  }

  /** Prints the summary, and returns whether the build passed. */
  boolean print(int mavenExitCode, Tier tier) throws IOException, ParserConfigurationException {
    readReports();
    int skipped = skippedByReason.values().stream().mapToInt(List::size).sum();
    out.printf("%nTests: %d passed, %d failed, %d skipped%n", passed, failed.size(), skipped);
    printTests("Failed", failed);
    skippedByReason.forEach((reason, tests) -> printTests("Skipped (" + reason + ")", tests));
    out.println();
    out.println(tier.otherTests);
    printCoverage();
    List<String> problems = problems(mavenExitCode, tier);
    out.println(problems.isEmpty() ? "PASSED" : "FAILED: " + String.join("; ", problems));
    return problems.isEmpty();
  }

  private List<String> problems(int mavenExitCode, Tier tier) {
    List<String> problems = new ArrayList<>();
    if (mavenExitCode != 0) {
      problems.add("the build failed (see above), so later modules may not have been tested");
    }
    if (!failed.isEmpty()) {
      problems.add("tests failed");
    }
    if (!skippedByReason.keySet().stream().allMatch(tier::allowsSkip)) {
      problems.add("tests were skipped");
    }
    if (mavenExitCode == 0 && passed == 0 && failed.isEmpty()) {
      problems.add("no test was run");
    }
    return problems;
  }

  private void readReports() throws IOException, ParserConfigurationException {
    DocumentBuilder parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
    parser.setErrorHandler(new DefaultHandler());
    List<Path> reports;
    try (Stream<Path> files = Files.walk(root)) {
      reports =
          files
              .filter(file -> file.toString().matches(".*/target/surefire-reports/TEST-.*\\.xml"))
              .sorted()
              .toList();
    }
    for (Path report : reports) {
      try {
        NodeList tests = parser.parse(report.toFile()).getElementsByTagName("testcase");
        for (int i = 0; i < tests.getLength(); i++) {
          count((Element) tests.item(i));
        }
      } catch (SAXException e) {
        failed.add(report.getFileName() + " is unreadable: " + e.getMessage());
      }
    }
  }

  private void count(Element test) {
    String method = test.getAttribute("name");
    String name =
        test.getAttribute("classname").replaceFirst(".*\\.", "")
            + (method.isEmpty() ? "" : "." + method);
    Element skip = child(test, "skipped");
    // A test that passes only when it is rerun counts as failed.
    if (Stream.of("failure", "error", "flakyFailure", "flakyError")
        .anyMatch(tag -> child(test, tag) != null)) {
      failed.add(name);
    } else if (skip != null) {
      skippedByReason.computeIfAbsent(reason(skip), reason -> new ArrayList<>()).add(name);
    } else {
      passed++;
    }
  }

  private static Element child(Element parent, String tag) {
    return (Element) parent.getElementsByTagName(tag).item(0);
  }

  /**
   * Returns the reason why a test was skipped. A disabled test has a message attribute; a failed
   * assumption has only a stack trace.
   */
  private static String reason(Element skip) {
    String text =
        skip.hasAttribute("message") ? skip.getAttribute("message") : skip.getTextContent();
    String reason =
        text.split("\n\tat ", 2)[0]
            .replaceAll("\\s+", " ")
            .replaceFirst("^ ?([\\w.]+TestAbortedException:? ?)?(Assumption failed:?)?", "")
            .strip();
    boolean junitDefault = reason.matches("|assumption is not (true|false)|.* is @Disabled");
    return junitDefault ? NO_REASON : reason;
  }

  private void printTests(String heading, List<String> tests) {
    if (!tests.isEmpty()) {
      out.printf("%n%s:%n", heading);
      tests.forEach(test -> out.println("  " + test));
    }
  }

  private void printCoverage() throws IOException {
    Path file = root.resolve(COVERAGE_CSV);
    if (!Files.exists(file)) {
      out.println("Coverage was not measured; ./check --coverage measures it.");
      return;
    }
    List<List<String>> rows =
        Files.readAllLines(file).stream().map(line -> Arrays.asList(line.split(","))).toList();
    out.printf(
        "Coverage: lines %s, branches %s; see target/coverage/index.html%n",
        ratio(rows, "LINE"), ratio(rows, "BRANCH"));
  }

  private static String ratio(List<List<String>> rows, String counter) {
    long covered = sum(rows, counter + "_COVERED");
    long total = covered + sum(rows, counter + "_MISSED");
    return "%d%% (%d of %d)".formatted(100 * covered / Math.max(1, total), covered, total);
  }

  private static long sum(List<List<String>> rows, String heading) {
    int column = rows.get(0).indexOf(heading);
    return rows.stream().skip(1).mapToLong(row -> Long.parseLong(row.get(column))).sum();
  }
}
