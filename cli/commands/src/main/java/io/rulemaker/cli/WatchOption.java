package io.rulemaker.cli;

import io.rulemaker.cli.console.CommandErrorHandling;
import io.rulemaker.cli.console.Console;
import io.rulemaker.common.process.ConfinedPolicyCompiler;
import io.rulemaker.rules.compiler.PolicyCompiler;
import io.rulemaker.rules.compiler.PolicyCompilers;
import java.util.List;
import picocli.CommandLine.Option;

/** The {@code --watch} option, which runs a command again whenever one of its inputs is saved. */
final class WatchOption {
  private static final long POLL_INTERVAL_MS = 50;

  private final Console console;

  @Option(
      names = "--watch",
      description = "Run again whenever an input file is saved, until interrupted with Ctrl-C.")
  private boolean enabled;

  /** One run of a command. */
  interface Task {
    /** Adds each input before reading it, and returns the exit code. */
    int run(WatchedInputs inputs) throws Exception;
  }

  WatchOption(Console console) {
    this.console = console;
  }

  /**
   * Runs a task once or, with {@code --watch}, until this thread is interrupted or a result cannot
   * be printed. Reports the task's errors, and returns the exit code of its last run.
   */
  int run(Task task) {
    if (!enabled) {
      return runOnce(task, new WatchedInputs());
    }
    PolicyCompiler usual = PolicyCompilers.current();
    // This bypasses the disk cache, so that other commands never use a reused process's results.
    try (ConfinedPolicyCompiler compiler = ConfinedPolicyCompiler.reusingProcess(console::warn)) {
      PolicyCompilers.use(compiler);
      return repeat(task);
    } finally {
      PolicyCompilers.use(usual);
    }
  }

  private int repeat(Task task) {
    while (true) {
      WatchedInputs inputs = new WatchedInputs();
      int exitCode = runOnce(task, inputs);
      if (console.out().checkError()) {
        return exitCode;
      }
      console.error("Waiting for changes; press Ctrl-C to exit.");
      // Only a full collection unloads the classes of earlier policies, and shrinks the heap.
      System.gc();
      try {
        awaitChange(inputs);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return exitCode;
      }
    }
  }

  private int runOnce(Task task, WatchedInputs inputs) {
    try {
      return task.run(inputs);
    } catch (Exception e) {
      return CommandErrorHandling.report(e, console);
    }
  }

  /** Waits until the inputs have changed and are stable again, because a save has several steps. */
  private static void awaitChange(WatchedInputs inputs) throws InterruptedException {
    while (!inputs.haveChanged()) {
      Thread.sleep(POLL_INTERVAL_MS);
    }
    List<Object> before;
    do {
      before = inputs.poll();
      Thread.sleep(POLL_INTERVAL_MS);
    } while (!inputs.poll().equals(before));
  }
}
