package io.rulemaker.tools.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.thaiopensource.util.PropertyMapBuilder;
import com.thaiopensource.validate.ValidateProperty;
import com.thaiopensource.validate.ValidationDriver;
import com.thaiopensource.xml.sax.ErrorHandlerImpl;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/**
 * Runs each {@link Case} with the installed Pacemaker tools and with ours, and compares exit codes,
 * output and files. {@code -Dcases=REGEX} selects cases by file name and line number.
 */
@Tag("system")
class DifferentialTest {

  /** The release whose wording the tools follow, even if they announce a newer one. */
  private static final String COMPARED_VERSION = "2.1.5";

  private static final String API_SCHEMA = "/usr/share/pacemaker/api/api-result.rng";

  private static final StringWriter violations = new StringWriter();
  private static ValidationDriver schema;

  /** Runs Pacemaker's tools in advance, because they account for most of the test's run time. */
  private static final ExecutorService originals = Executors.newFixedThreadPool(3);

  @TempDir static Path scratch;

  @BeforeAll
  static void requirePacemaker() throws Exception {
    assumeTrue(
        Files.isExecutable(Implementation.program("cibadmin")),
        "Pacemaker's tools are not installed (package pacemaker-cli-utils)");
    Case version = new Case("version", "cibadmin --version", List.of(), null);
    assumeTrue(
        Implementation.PACEMAKER.run(version, scratch).transcript().contains(COMPARED_VERSION),
        "The installed Pacemaker is not version " + COMPARED_VERSION);
    PropertyMapBuilder properties = new PropertyMapBuilder();
    properties.put(ValidateProperty.ERROR_HANDLER, new ErrorHandlerImpl(violations));
    schema = new ValidationDriver(properties.toPropertyMap());
    assertTrue(schema.loadSchema(ValidationDriver.fileInputSource(API_SCHEMA)), "" + violations);
  }

  @AfterAll
  static void stopPacemaker() throws InterruptedException {
    originals.shutdownNow();
    assertTrue(originals.awaitTermination(1, TimeUnit.MINUTES));
  }

  @TestFactory
  List<DynamicTest> behavesLikePacemaker() throws IOException {
    List<DynamicTest> tests = new ArrayList<>();
    for (Case test : Case.all()) {
      if (test.place().matches(System.getProperty("cases", "") + ".*")) {
        Path directory = scratch.resolve(test.place().replace(':', '-'));
        Future<Outcome> theirs =
            originals.submit(() -> Implementation.PACEMAKER.run(test, directory));
        tests.add(
            dynamicTest(
                test.place() + " " + test.line(),
                () -> compare(test, Implementation.RULEMAKER.run(test, directory), theirs.get())));
      }
    }
    return tests;
  }

  @Test
  void atMostTwoPercentOfCasesDifferFromPacemaker() throws IOException {
    List<Case> cases = Case.all();
    long differing = cases.stream().filter(test -> test.difference() != null).count();
    assertTrue(differing * 50 <= cases.size(), differing + " of " + cases.size() + " cases differ");
  }

  @Test
  void everyOptionHasTestCaseOrDocumentedExemption() throws Exception {
    assertEquals(List.of(), new OptionCoverage(Case.all()).problems(scratch));
  }

  private static void compare(Case test, Outcome ours, Outcome theirs) throws Exception {
    if (test.difference() == null) {
      assertSameLines(theirs.transcript(), ours.transcript());
    } else {
      assertSameLines(theirs.preparation().transcript(), ours.preparation().transcript());
      assertNotEquals(theirs.transcript(), ours.transcript(), "No longer differs");
      if (ours.lastSucceeded()) {
        assertSameLines(theirs.effect(), ours.effect());
      }
    }
    for (int i = 0; i < ours.results().size(); i++) {
      String xml = ours.results().get(i).out();
      // Pacemaker's own output violates its schema in a few cases, and our output matches it.
      if (xml.startsWith("<pacemaker-result") && !isValid(xml)) {
        String errors = violations.toString();
        String original = theirs.results().get(i).out();
        assertTrue(original.startsWith("<pacemaker-result") && !isValid(original), errors);
      }
    }
  }

  private static boolean isValid(String xml) throws IOException, SAXException {
    violations.getBuffer().setLength(0);
    return schema.validate(new InputSource(new StringReader(xml)));
  }

  /** Reports only the first lines that differ, because a transcript contains whole CIBs. */
  private static void assertSameLines(String expected, String actual) {
    List<String> theirs = List.of(expected.split("\n", -1));
    List<String> ours = List.of(actual.split("\n", -1));
    int first = Arrays.mismatch(theirs.toArray(), ours.toArray());
    if (first >= 0) {
      assertEquals(excerpt(theirs, first), excerpt(ours, first), "From line " + (first + 1));
    }
  }

  private static String excerpt(List<String> lines, int from) {
    return String.join("\n", lines.stream().skip(from).limit(3).toList());
  }
}
