package io.rulemaker.cli.lsp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.eclipse.lsp4j.Position;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Measures how fast a warm {@code rulemaker policy lsp} answers for the library policies. It needs
 * a built checkout, and runs only when it is named with {@code -Dtest}.
 */
@Timeout(900)
class LanguageServerBenchmark {
  private static final int ROUNDS = 4;

  private final List<Long> diagnostics = new ArrayList<>();
  private final List<Long> errors = new ArrayList<>();
  private final List<Long> compiled = new ArrayList<>();
  private final List<Long> completions = new ArrayList<>();

  @Test
  void answersWhileUserTypes() throws Exception {
    Process server =
        new ProcessBuilder("../../rulemaker", "policy", "lsp")
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try {
      Editor editor = new Editor(server.getInputStream(), server.getOutputStream());
      for (int round = 0; round < ROUNDS; round++) {
        if (round == 1) { // The first round warms up the server.
          Stream.of(diagnostics, errors, compiled, completions).forEach(List::clear);
        }
        for (Path file : Editor.libraryPolicies()) {
          edit(editor, Files.readString(file) + "// round " + round);
        }
      }
    } finally {
      server.destroy();
    }
    report("result of the compiler, with its delay", compiled);
    long slowestMs =
        Math.max(report("diagnostics of a valid policy", diagnostics), report("error", errors));
    assertTrue(report("completion", completions) <= 50 && slowestMs <= 200);
  }

  private void edit(Editor editor, String text) throws InterruptedException {
    long start = System.nanoTime();
    assertEquals(List.of(), editor.type(text));
    diagnostics.add(System.nanoTime() - start);
    assertEquals(List.of(), editor.nextDiagnostics());
    compiled.add(System.nanoTime() - start);

    String unfinished = text + "\nrule \"new\" when Running( ";
    start = System.nanoTime();
    assertFalse(editor.type(text.replace("insertLogical", "insertLogicl")).isEmpty());
    errors.add(System.nanoTime() - start);

    editor.type(unfinished);
    start = System.nanoTime();
    assertTrue(editor.complete(new Position(1000, 1000)).contains("resource"));
    completions.add(System.nanoTime() - start);
  }

  /** Prints the median and the maximum, and returns the median in ms. */
  private static long report(String what, List<Long> nanos) {
    List<Long> sorted = nanos.stream().map(TimeUnit.NANOSECONDS::toMillis).sorted().toList();
    long median = sorted.get(sorted.size() / 2);
    System.out.printf(
        "%s: median %d ms, maximum %d ms%n", what, median, sorted.get(sorted.size() - 1));
    return median;
  }
}
