package io.rulemaker.cli;

import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.cli.console.CommandErrorHandling;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.console.Program;
import io.rulemaker.common.thread.Lookahead;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Processes the files of one command on all cores. They share their compiled policies, and a
 * problem that several of them have is printed once.
 */
@NullMarked
final class Batch {
  /** Smaller batches show no progress. */
  private static final int MIN_FILES_FOR_PROGRESS = 20;

  private static final int MAX_POLICY_SETS = 8;

  private final Console console;
  private final Set<String> printed = new HashSet<>();
  private final Map<List<PolicySource>, PolicySet> policySets = new HashMap<>();

  Batch(Console console) {
    this.console = console;
  }

  /**
   * Processes the files, and reports on them in their order.
   *
   * @param work runs on any thread and prints nothing. Its result reports on the caller's thread.
   */
  <T> void run(List<T> files, Function<T, Runnable> work) {
    List<Supplier<Runnable>> tasks =
        files.stream().<Supplier<Runnable>>map(file -> () -> work.apply(file)).toList();
    try (Lookahead<Runnable> reports = new Lookahead<>(tasks.iterator())) {
      int total = files.size();
      for (int done = 1; done <= total; done++) {
        reports.next().run();
        boolean nextTenth = 10 * done / total > 10 * (done - 1) / total;
        if (total >= MIN_FILES_FOR_PROGRESS && nextTenth && done < total) {
          console.error("Finished " + done + " of " + total + " files");
        }
      }
    }
  }

  /** Returns the built-in policies with the given ones. Thread-safe. */
  synchronized PolicySet policies(List<PolicySource> sources) {
    if (policySets.size() >= MAX_POLICY_SETS && !policySets.containsKey(sources)) {
      policySets.clear();
    }
    return policySets.computeIfAbsent(sources, EffectivePolicies::of);
  }

  /** Prints a warning, unless it has been printed. */
  void warn(String text) {
    if (printed.add(text)) {
      console.warning(text);
    }
  }

  /** Prints the new lines of an error, and returns its exit code. */
  int report(Exception error) {
    StringWriter text = new StringWriter();
    PrintWriter writer = new PrintWriter(text);
    int exitCode = CommandErrorHandling.report(error, new Console(writer, writer));
    List<String> fresh =
        text.toString()
            .substring((Program.NAME + ": ").length())
            .lines()
            .filter(printed::add)
            .toList();
    if (!fresh.isEmpty()) {
      console.warn(String.join("\n", fresh));
    }
    return exitCode;
  }
}
