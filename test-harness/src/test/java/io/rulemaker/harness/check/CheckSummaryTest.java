package io.rulemaker.harness.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.check.CheckSummary.Tier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the summary of {@code ./check} with reports in the format that Surefire writes. */
class CheckSummaryTest {
  private static final String ABORTED =
      "<skipped type='org.opentest4j.TestAbortedException'>org.opentest4j.TestAbortedException";
  private static final String STACK = "\n\tat org.junit.Assumptions(Assumptions.java:1)</skipped>";
  private static final String NO_ROOT = ABORTED + ": Assumption failed: needs\nroot" + STACK;
  private static final String NO_CORPUS =
      ABORTED + ": Assumption failed: no conformance corpus; set it" + STACK;

  @TempDir Path root;
  private String output;

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text);
  }

  private void report(String module, String test, String outcome) throws IOException {
    write(
        module + "/target/surefire-reports/TEST-io." + test + ".xml",
        "<testsuite><testcase classname='io.%s' name='works'>%s</testcase></testsuite>"
            .formatted(test, outcome));
  }

  private boolean passes(int mavenExitCode, Tier tier) throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    boolean passed =
        new CheckSummary(root, new PrintStream(bytes, true, UTF_8)).print(mavenExitCode, tier);
    output = bytes.toString(UTF_8);
    return passed;
  }

  @Test
  void listsSkippedTestsOfAllModulesByReason() throws Exception {
    report("rules", "ATest", "");
    report("engine/node", "BTest", NO_ROOT);
    report("lab", "CTest", NO_ROOT);
    report("lab", "DTest", "<skipped message='needs a second disk'/>");

    assertFalse(passes(0, Tier.DEFAULT));
    assertEquals(
        """

        Tests: 1 passed, 0 failed, 3 skipped

        Skipped (needs a second disk):
          DTest.works

        Skipped (needs root):
          BTest.works
          CTest.works

        ./check --system runs the tests that need other programs or root.
        Coverage was not measured; ./check --coverage measures it.
        FAILED: tests were skipped
        """,
        output);
  }

  @Test
  void allowsOnlyCorpusToBeSkippedAndOnlyInDefaultTier() throws Exception {
    report("rules", "ATest", "");
    report("lab", "BTest", NO_CORPUS);

    assertTrue(passes(0, Tier.DEFAULT));
    assertFalse(passes(0, Tier.SYSTEM));
    assertFalse(passes(0, Tier.ALL));
  }

  @Test
  void failsIfNoTestWasRun() throws Exception {
    assertFalse(passes(0, Tier.SYSTEM));
    assertTrue(output.contains("FAILED: no test was run"), output);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<skipped/>",
        "<skipped message='void io.ATest.works() is @Disabled'/>",
        ABORTED + STACK,
        ABORTED + ": Assumption failed: assumption is not true" + STACK
      })
  void failsOnSkipWithoutReason(String outcome) throws Exception {
    report("rules", "ATest", outcome);

    assertFalse(passes(0, Tier.DEFAULT));
    assertTrue(output.contains("Skipped (no reason given):\n  ATest.works\n"), output);
  }

  @ParameterizedTest
  @ValueSource(strings = {"<failure/>", "<error/>", "<flakyFailure/>", "<flakyError/>"})
  void failsOnFailedTestEvenIfMavenIgnoredIt(String outcome) throws Exception {
    report("rules", "ATest", outcome);

    assertFalse(passes(0, Tier.DEFAULT));
    assertTrue(output.contains("Failed:\n  ATest.works\n"), output);
  }

  @Test
  void listsSkippedTestsEvenIfBuildFailed() throws Exception {
    report("rules", "ATest", NO_ROOT);

    assertFalse(passes(1, Tier.DEFAULT));
    assertTrue(output.contains("Skipped (needs root):\n  ATest.works\n"), output);
    assertTrue(output.contains("FAILED: the build failed"), output);
  }

  @Test
  void failsOnTruncatedReport() throws Exception {
    write("rules/target/surefire-reports/TEST-io.ATest.xml", "<testsuite><testc");

    assertFalse(passes(0, Tier.DEFAULT));
    assertTrue(output.contains("TEST-io.ATest.xml is unreadable"), output);
  }

  @Test
  void sumsCoverageOverAllClasses() throws Exception {
    report("rules", "ATest", "");
    write(
        "target/coverage/coverage.csv",
        """
        CLASS,BRANCH_MISSED,BRANCH_COVERED,LINE_MISSED,LINE_COVERED
        A,1,1,10,20
        B,2,0,0,70
        """);

    assertTrue(passes(0, Tier.DEFAULT));
    assertTrue(output.contains("Coverage: lines 90% (90 of 100), branches 25% (1 of 4)"), output);
  }
}
