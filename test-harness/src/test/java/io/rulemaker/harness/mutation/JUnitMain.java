package io.rulemaker.harness.mutation;

import io.rulemaker.common.command.ExitCodes;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs one test, given as {@code Class#method}, for {@link ScriptedTests}. */
final class JUnitMain {
  private JUnitMain() {}

  public static void main(String[] args) {
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectMethod(args[0]))
                .build(),
            listener);
    TestExecutionSummary summary = listener.getSummary();
    summary.printFailuresTo(new PrintWriter(System.out, true, StandardCharsets.UTF_8));
    if (summary.getTestsFailedCount() > 0) {
      System.exit(ScriptedTests.TEST_FAILED);
    }
    System.exit(summary.getTestsSucceededCount() > 0 ? ExitCodes.OK : ExitCodes.UNAVAILABLE);
  }
}
