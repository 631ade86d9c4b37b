package io.rulemaker.tools.differential;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The output of a test case and the files that it produced.
 *
 * @param files the content of each file in the working directory, by name
 */
record Outcome(List<Result> results, Map<String, String> files) {

  /** The result of one command. */
  record Result(int exitCode, String out, String err) {}

  boolean lastSucceeded() {
    return results.get(results.size() - 1).exitCode() == 0;
  }

  /** Returns the results of the commands before the last. */
  Outcome preparation() {
    return new Outcome(results.subList(0, results.size() - 1), Map.of());
  }

  /** Returns the content of the files, with time-dependent values removed. */
  String effect() {
    return withoutTimes(
        files.entrySet().stream()
            .map(file -> "--- " + file.getKey() + "\n" + file.getValue())
            .collect(Collectors.joining()));
  }

  /** Returns the exit codes, output and effect, with time-dependent values removed. */
  String transcript() {
    return withoutTimes(
            results.stream()
                .map(r -> "--- exit %d\n%s--- stderr\n%s".formatted(r.exitCode(), r.out(), r.err()))
                .collect(Collectors.joining()))
        + effect();
  }

  private static String withoutTimes(String text) {
    return text.replaceAll(
            "(Last updated: (</span><span>)?|<last_update time=\")[^\"<\n]*", "$1TIME")
        .replaceAll("(\\* Testing \\S+ \\.{3} |<timing .* duration=\")[\\d.]+", "$1TIME")
        .replaceAll("(last-rc-change=\"|last-failure-[^=\n]*=)\\d{10}", "$1TIME")
        .replaceAll("(name=\"last-failure-[^\"]*\" value=\")\\d{10}", "$1TIME")
        .replaceAll("cib-last-written=\"[^\"]*\"", "cib-last-written=\"TIME\"");
  }
}
