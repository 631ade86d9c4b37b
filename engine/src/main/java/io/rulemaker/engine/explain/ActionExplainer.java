package io.rulemaker.engine.explain;

import io.rulemaker.engine.model.Action;
import io.rulemaker.engine.model.Cluster;
import io.rulemaker.engine.model.Kind;
import io.rulemaker.engine.model.Link;
import io.rulemaker.engine.model.Node;
import io.rulemaker.engine.model.Primitive;
import io.rulemaker.engine.model.Resource;
import io.rulemaker.engine.model.Role;
import io.rulemaker.engine.value.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Explains why actions run, are blocked, or are not needed. */
final class ActionExplainer {
  private static final int MAX_LISTED = 12;

  private final Cluster cluster;
  private final TransitionOutcome outcome;

  ActionExplainer(Cluster cluster, TransitionOutcome outcome) {
    this.cluster = cluster;
    this.outcome = outcome;
  }

  /** Explains the required actions of the resource itself, in creation order. */
  List<ActionExplanation> of(Resource resource) {
    return cluster.actions.stream()
        .filter(action -> action.resource == resource && action.required())
        .sorted(Comparator.comparingInt(action -> action.id))
        .map(this::explain)
        .toList();
  }

  /** Explains why an action runs, is blocked, or is not needed. */
  ActionExplanation explain(Action action) {
    return new ActionExplanation(
        action.key,
        action.operation(),
        action.resource == null ? "" : action.resource.id,
        action.node() == null ? "" : action.node().name,
        fate(action),
        why(action),
        others(action.inputs),
        others(action.outputs));
  }

  private String fate(Action action) {
    if (!action.required()) {
      return "not needed";
    }
    if (!action.runnable()) {
      return "blocked";
    }
    // The action is on an unmanaged resource, or follows a fencing that no device can perform.
    boolean leftOut = action.resource instanceof Primitive && !outcome.has(action);
    return leftOut ? "not carried out" : "done";
  }

  private List<String> why(Action action) {
    List<String> why = new ArrayList<>();
    if (action.reason() != null) {
      why.add(action.reason());
    }
    for (Link input : action.inputs) {
      if (forces(input) && Explainer.done(input.other) && action.required()) {
        why.add("because of " + input.other);
      }
      if (blocks(input) && !input.other.runnable() && !action.runnable()) {
        why.add("held back by " + input.other + ", which cannot run");
      }
    }
    if (why.isEmpty() && action.resource != null && action.required()) {
      why.add(ownReason(action));
    }
    if (why.isEmpty()) {
      why.add(!action.required() ? "nothing asks for it" : "it was requested");
    }
    return why;
  }

  private static boolean forces(Link link) {
    return (link.kinds() & (Kind.FORCE | Kind.RESTART)) != 0;
  }

  private static boolean blocks(Link link) {
    return (link.kinds() & (Kind.BLOCK | Kind.REMOTE_PROBE)) != 0;
  }

  /** Returns the reason for an action based on the state of its own resource. */
  private static String ownReason(Action action) {
    Resource resource = action.resource;
    Node to = resource.placement.assigned();
    return switch (action.task()) {
      case MONITOR ->
          action.intervalMs > 0
              ? "it runs there and is to be watched"
              : "its state on that node is not known";
      case START ->
          resource.seen.active()
              ? "it is to run there, and does not, or must start again"
              : "it is to run there and is stopped";
      case STOP -> {
        if (resource.isCollective()) {
          yield "parts of it stop";
        }
        if (resource.nextRole() == Role.STOPPED || to == null) {
          yield "it is to be stopped";
        }
        if (resource.hasFailed()) {
          yield "it failed and is recovered";
        }
        yield to == action.node()
            ? "it must start again" + cause(action)
            : "it moves to " + to.name;
      }
      case PROMOTE -> "it is to be promoted there";
      case DEMOTE -> "it is no longer to be promoted there";
      case DELETE -> "its history there is out of date";
      case CANCEL -> "the operation is no longer wanted";
      default -> "the plan asks for it";
    };
  }

  /** Returns the recorded reason for the start that follows a stop, as a suffix; empty if none. */
  private static String cause(Action stop) {
    for (Link output : stop.outputs) {
      Action start = output.other;
      if (start.resource == stop.resource && start.task() == Task.START && start.reason() != null) {
        return ": " + start.reason();
      }
    }
    return "";
  }

  private static List<String> others(List<Link> links) {
    List<String> names = new ArrayList<>();
    for (Link link : links) {
      if (link.kinds() != Kind.NONE && Explainer.done(link.other)) {
        names.add(link.other.toString());
      }
    }
    List<String> distinct = names.stream().distinct().sorted().toList();
    if (distinct.size() <= MAX_LISTED) {
      return distinct;
    }
    List<String> cut = new ArrayList<>(distinct.subList(0, MAX_LISTED));
    cut.add("… and " + (distinct.size() - MAX_LISTED) + " more");
    return cut;
  }
}
