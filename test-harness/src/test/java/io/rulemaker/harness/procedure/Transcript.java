package io.rulemaker.harness.procedure;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The results of one run of a procedure: that of the set-up, and then one for each step. */
record Transcript(List<StepResult> results) {
  static Transcript parse(String text) {
    return new Transcript(
        Stream.of(text.split("\n(?! )"))
            .filter(block -> !block.startsWith("#"))
            .map(StepResult::parse)
            .toList());
  }

  List<String> headings() {
    return results.stream().map(StepResult::heading).toList();
  }

  String text() {
    return results.stream().map(StepResult::text).collect(Collectors.joining());
  }
}
