package io.rulemaker.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** Tests extracting the explanation of a failure from the output of real agents. */
class ExitReasonExtractorTest {

  @Test
  void appendsErrorToGenericExitReason() {
    assertEquals(
        "[findif] failed: Invalid interface name [em1]: Device \"em1\" does not exist.",
        ExitReasonExtractor.of(
            """
            Dec 18 06:17:48 ERROR: Invalid interface name [em1]: Device "em1" does not exist.
            ocf-exit-reason:[findif] failed
            """,
            true));
  }

  @Test
  void deduplicatesExitReasonThatRepeatsError() {
    assertEquals(
        "Setup problem: couldn't find command: modprobe",
        ExitReasonExtractor.of(
            """
            Dec 18 06:17:48 ERROR: Setup problem: couldn't find command: modprobe
            ocf-exit-reason:Setup problem: couldn't find command: modprobe
            """,
            true));
  }

  @Test
  void joinsDistinctExitReasonsInOriginalOrder() {
    assertEquals(
        "apache2.conf not found!; environment is invalid",
        ExitReasonExtractor.of(
            """
            ocf-exit-reason:apache2.conf not found!
            ocf-exit-reason:environment is invalid
            ocf-exit-reason:apache2.conf not found!
            """,
            true));
  }

  @Test
  void fallsBackToErrorLineAndIgnoresUsage() {
    String usage = "usage: IPaddr2 {start|stop|status}\n\nExpects to have a valid IP\n";
    assertEquals(
        "Cannot use default route w/o netmask [10.0.0.1]",
        ExitReasonExtractor.of(
            "ERROR: Cannot use default route w/o netmask [10.0.0.1]\n" + usage, true));
    assertEquals(
        "AH00526: Syntax error on line 7",
        ExitReasonExtractor.of("AH00526: Syntax error on line 7", true));
    assertEquals("", ExitReasonExtractor.of(usage, true));
  }

  @Test
  void usesOnlyExitReasonOnSuccess() {
    assertEquals("", ExitReasonExtractor.of("Dec 18 06:17:48 INFO: Adding inet address\n", false));
    assertEquals("slow", ExitReasonExtractor.of("ocf-exit-reason:slow\n", false));
  }
}
