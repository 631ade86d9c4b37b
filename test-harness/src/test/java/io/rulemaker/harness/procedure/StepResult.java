package io.rulemaker.harness.procedure;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What happened from the beginning of a step until the cluster was idle.
 *
 * @param calls the calls of low-level tools that a command made; recorded only on Pacemaker
 * @param errors the error messages, if the step failed
 * @param events what the agents and the fence device did, such as {@code stop db node1} or {@code
 *     fence node1}
 * @param running the instances that ran afterwards, such as {@code db@node1}; a promoted one ends
 *     in {@code *}
 */
record StepResult(
    String heading,
    List<String> calls,
    List<String> errors,
    List<String> events,
    List<String> running) {
  StepResult {
    running = running.stream().sorted().toList();
  }

  static String instance(String service, String node, boolean promoted) {
    return service + "@" + node + (promoted ? "*" : "");
  }

  /** Parses a heading and its indented lines. */
  static StepResult parse(String text) {
    List<String> lines = text.lines().toList();
    return new StepResult(
        lines.get(0),
        values(lines, "call"),
        values(lines, "error"),
        items(lines, "events"),
        items(lines, "running"));
  }

  private static List<String> values(List<String> lines, String key) {
    String prefix = "  " + key + ": ";
    return lines.stream()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .toList();
  }

  private static List<String> items(List<String> lines, String key) {
    return values(lines, key).stream().flatMap(value -> Stream.of(value.split(", "))).toList();
  }

  String text() {
    StringBuilder text = new StringBuilder(heading + "\n");
    calls.forEach(call -> text.append(line("call", call)));
    errors.forEach(error -> text.append(line("error", error)));
    text.append(line("events", String.join(", ", events)));
    return text.append(line("running", String.join(", ", running))).toString();
  }

  private static String line(String key, String value) {
    return value.isEmpty() ? "" : "  " + key + ": " + value + "\n";
  }

  /**
   * Returns how this result deviates from Pacemaker's: each additional stop, demotion and fencing,
   * and each instance that runs with only one of the products.
   */
  List<String> differencesFrom(StepResult pacemaker) {
    List<String> differences = new ArrayList<>();
    without(events, pacemaker.events).stream()
        .filter(event -> event.matches("(stop|demote|fence) .*"))
        // A stop on a node races with the fencing of that node.
        .filter(
            event ->
                event.startsWith("fence ")
                    || !pacemaker.events.contains(event.replaceAll(".* ", "fence ")))
        .sorted()
        .forEach(event -> differences.add("additional " + event));
    without(pacemaker.running, running).forEach(each -> differences.add("missing " + each));
    without(running, pacemaker.running).forEach(each -> differences.add("unexpected " + each));
    return differences;
  }

  /** Removes one occurrence for each element of the second list. */
  private static List<String> without(List<String> all, List<String> removed) {
    List<String> rest = new ArrayList<>(all);
    removed.forEach(rest::remove);
    return rest;
  }
}
