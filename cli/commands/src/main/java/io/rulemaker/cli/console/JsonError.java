package io.rulemaker.cli.console;

import java.util.List;
import java.util.stream.IntStream;
import picocli.CommandLine.Model.CommandSpec;

/** The JSON document that a failed command prints in place of its result. */
record JsonError(String error, int exitCode) {

  /** Prints nothing after a result, because standard output must remain one document. */
  void printIfRequested(List<String> arguments, CommandSpec command, Console console) {
    if (requestsJson(arguments) && !hasPrintedResult(command)) {
      console.line(Output.toJson(this));
      console.flush();
    }
  }

  /** Inspects the words, because a usage error ends the parsing before later options. */
  private static boolean requestsJson(List<String> arguments) {
    List<String> words = arguments.stream().takeWhile(word -> !word.equals("--")).toList();
    return words.stream().anyMatch(word -> word.matches("--json(=true)?|--output-as=(?i:json)"))
        || IntStream.range(1, words.size())
            .anyMatch(
                i -> words.get(i - 1).equals("--output-as") && words.get(i).matches("(?i)json"));
  }

  private static boolean hasPrintedResult(CommandSpec command) {
    return command.mixins().values().stream()
        .anyMatch(
            mixin ->
                mixin.userObject() instanceof Output output
                    ? output.hasPrintedJson()
                    : hasPrintedResult(mixin));
  }
}
