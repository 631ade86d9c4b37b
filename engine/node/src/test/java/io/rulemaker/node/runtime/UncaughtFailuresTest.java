package io.rulemaker.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.common.command.ExitCodes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which failures of threads terminate the service. */
class UncaughtFailuresTest {
  private final List<Integer> exitCodes = new ArrayList<>();

  private void run(DaemonThread thread) throws InterruptedException {
    thread.setUncaughtExceptionHandler(new UncaughtFailures(exitCodes::add));
    thread.start();
    thread.join();
  }

  private static void fail() {
    throw new OutOfMemoryError("unable to create native thread");
  }

  @Test
  void failureOfAVitalThreadTerminatesTheService() throws InterruptedException {
    run(new DaemonThread(UncaughtFailuresTest::fail, "member").vital());
    assertEquals(List.of(ExitCodes.INTERNAL), exitCodes);
  }

  @Test
  void failureOfAClientThreadDoesNot() throws InterruptedException {
    run(new DaemonThread(UncaughtFailuresTest::fail, "local-client"));
    assertEquals(List.of(), exitCodes);
  }
}
