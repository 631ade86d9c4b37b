package io.rulemaker.controller;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.request.Actions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A planned stop of an instance that must follow, at the latest, the activation of a prerequisite.
 * Once that has run, no later decision can derive the stop.
 *
 * @param cause the task of the prerequisite: start or promote
 * @param stop the ID of the stop in the graph
 * @param resource the ID of the instance in the history
 */
public record ImpliedRestart(Task cause, int stop, String resource, String node) {
  private static final int IMPLYING = Kind.FORCE | Kind.FORCE_IF_RUNNABLE | Kind.FORCE_SAME_NODE;

  /** Returns the restarts of a decision, by the ID of the primitive that requires them. */
  static Map<String, List<ImpliedRestart>> byPrerequisite(Cluster cluster) {
    Map<String, List<ImpliedRestart>> restarts = new HashMap<>();
    for (Action stop : cluster.actions) {
      if (stop.is(Task.STOP)
          && stop.inGraph()
          && stop.required()
          && !stop.pseudo()
          && stop.resource instanceof Primitive primitive
          && !migrates(primitive)) {
        for (Action cause : causesOf(primitive)) {
          Task task = cause.is(Task.PROMOTE) || cause.is(Task.PROMOTED) ? Task.PROMOTE : Task.START;
          var restart = new ImpliedRestart(task, stop.id, primitive.historyId(), stop.node().name);
          Dependencies.primitivesOf(cause.resource)
              .forEach(id -> restarts.computeIfAbsent(id, any -> new ArrayList<>()).add(restart));
        }
      }
    }
    return restarts;
  }

  private static boolean migrates(Primitive primitive) {
    return Actions.withTask(primitive, Task.MIGRATE_TO, null).stream().anyMatch(Action::inGraph);
  }

  /** Returns the activations that force a start of a primitive, or of its group or clone. */
  static List<Action> causesOf(Primitive primitive) {
    return Stream.<Resource>iterate(primitive, Objects::nonNull, each -> each.parent)
        .flatMap(each -> Actions.withTask(each, Task.START, null).stream())
        .flatMap(start -> start.inputs.stream())
        .filter(link -> link.has(IMPLYING))
        .map(link -> link.other)
        .filter(cause -> cause.required() && cause.resource != null && activates(cause))
        .filter(cause -> cause.resource != primitive && !cause.resource.isAncestorOf(primitive))
        .toList();
  }

  private static boolean activates(Action action) {
    return switch (action.task()) {
      case START, RUNNING, PROMOTE, PROMOTED -> true;
      default -> false;
    };
  }
}
