package io.rulemaker.harness.sim;

import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.scheduler.model.Tasks;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.Watcher;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares the actions that a dry run prints with the calls that the agents then receive. */
final class PreviewChecker implements Watcher {
  private static final Pattern ROW = Pattern.compile("(\\S+) +([^ :]+)\\S* +\\( *(.*?) *\\).*");
  private static final Pattern NODE = Pattern.compile("\\bn\\d+\\b");
  private static final Pattern ROLE = Pattern.compile("Stopped|Started|Promoted|Unpromoted");

  private final List<String> predicted = new ArrayList<>();
  private final List<String> performed = new ArrayList<>();

  /** Begins a comparison with the lines of a dry run. */
  void expect(List<String> lines) {
    predicted.clear();
    performed.clear();
    for (String line : lines) {
      Matcher row = ROW.matcher(line);
      if (row.matches() && !line.contains("blocked")) {
        predict(row.group(1), row.group(2), row.group(3));
      }
    }
  }

  private void predict(String kind, String resource, String details) {
    List<String> nodes = NODE.matcher(details).results().map(MatchResult::group).toList();
    List<String> roles = ROLE.matcher(details).results().map(MatchResult::group).toList();
    if (nodes.isEmpty()) {
      return;
    }
    String before = roles.isEmpty() ? "" : roles.get(0);
    String after = roles.isEmpty() ? "" : roles.get(roles.size() - 1);
    Set<Task> tasks =
        switch (kind) {
          case "Start" -> EnumSet.of(Task.START);
          case "Stop" -> EnumSet.of(Task.DEMOTE, Task.STOP);
          case "Demote" -> EnumSet.of(Task.DEMOTE);
          case "Promote" ->
              before.equals("Stopped")
                  ? EnumSet.of(Task.START, Task.PROMOTE)
                  : EnumSet.of(Task.PROMOTE);
          case "Re-promote" -> EnumSet.of(Task.DEMOTE, Task.PROMOTE);
          case "Move", "Restart", "Recover" ->
              EnumSet.of(Task.DEMOTE, Task.STOP, Task.START, Task.PROMOTE);
          case "Migrate" -> EnumSet.of(Task.MIGRATE_TO, Task.STOP);
          default -> EnumSet.noneOf(Task.class);
        };
    tasks.removeIf(
        task ->
            task == Task.DEMOTE
                ? !before.equals("Promoted")
                : task == Task.PROMOTE && !after.equals("Promoted"));
    for (Task task : tasks) {
      predicted.add(
          describe(task, resource, nodes.get(task.activatesLocally() ? nodes.size() - 1 : 0)));
    }
  }

  @Override
  public void called(String node, OperationRequest request) {
    if (Tasks.changesRole(request.type()) || request.is(Task.MIGRATE_TO)) {
      performed.add(describe(request.type(), request.resource(), node));
    }
  }

  private static String describe(Task task, String resource, String node) {
    return task + " " + resource + " on " + node;
  }

  /** Checks the prediction once the cluster has converged. */
  void compare() {
    List<String> missing = new ArrayList<>(predicted);
    performed.forEach(missing::remove);
    List<String> additional = new ArrayList<>(performed);
    predicted.forEach(additional::remove);
    if (!missing.isEmpty() || !additional.isEmpty()) {
      throw new InvariantViolation(
          "the dry run differs: only predicted " + missing + ", only performed " + additional);
    }
  }
}
