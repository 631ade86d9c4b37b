package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.Derivation;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.ImpliedOrder;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Link;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.model.Tasks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Explains why actions run, are blocked, or are not needed. */
record ActionExplainer(Cluster cluster, PlacementReasons recording, TransitionOutcome outcome) {
  private static final int MAX_LISTED = 12;

  /**
   * Explains the required actions of a resource, but not those of its children, in creation order.
   */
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
        reasons(action),
        describeLinks(action.inputs),
        describeLinks(action.outputs),
        rules(action));
  }

  /** Cites the rules that relate an action, or that of an enclosing resource, to other actions. */
  private List<String> rules(Action action) {
    Set<String> lines = new TreeSet<>();
    for (Resource own = action.resource; own != null; own = own.parent) {
      for (PlacementReasons.Dependency each : recording.dependencies(own)) {
        ImpliedOrder order = each.order();
        if (each.then() == own
            && action.is(order.then())
            && has(each.first(), order.first(), !action.runnable())) {
          cite(each, "depends on " + order.first() + " of " + each.first().id, lines);
        }
        if (each.first() == own
            && action.is(order.first())
            && has(each.then(), order.then(), false)) {
          cite(each, "precedes " + order.then() + " of " + each.then().id, lines);
        }
      }
    }
    return limit(List.copyOf(lines));
  }

  private static boolean has(Resource resource, Task task, boolean orBlocked) {
    return resource.primitives().stream()
        .flatMap(primitive -> primitive.plan.actionsCreatedFor(task).stream())
        .anyMatch(other -> isScheduled(other) || (orBlocked && !other.runnable()));
  }

  private static void cite(PlacementReasons.Dependency by, String relation, Set<String> lines) {
    List<Derivation> rules = new ArrayList<>(by.order().rules());
    if (by.first() != by.then() && by.first().hasInstances() && by.then().hasInstances()) {
      boolean down = Tasks.deactivates(by.order().then());
      rules.addAll((down ? by.first() : by.then()).plan.interleavedBy);
    }
    rules.forEach(rule -> lines.add(relation + ": " + rule));
  }

  private String fate(Action action) {
    if (!action.required()) {
      return "not needed";
    }
    if (!action.runnable()) {
      return "blocked";
    }
    // The action is skipped if its resource is unmanaged or required fencing is impossible.
    return action.resource instanceof Primitive && !outcome.has(action)
        ? "not executed"
        : "planned";
  }

  private List<String> reasons(Action action) {
    List<String> reasons = new ArrayList<>();
    if (action.reason() != null) {
      reasons.add(action.reason());
    }
    for (Link input : action.inputs) {
      boolean forces = (input.kinds() & (Kind.FORCE | Kind.RESTART)) != 0;
      boolean blocks = (input.kinds() & (Kind.BLOCK | Kind.REMOTE_PROBE)) != 0;
      if (forces && isScheduled(input.other) && action.required()) {
        reasons.add("triggered by " + input.other);
      }
      if (blocks && !input.other.runnable() && !action.runnable()) {
        reasons.add("blocked by " + input.other + ", which cannot run");
      }
    }
    if (reasons.isEmpty() && action.resource != null && action.required()) {
      reasons.add(ownReason(action));
    }
    if (reasons.isEmpty()) {
      reasons.add(!action.required() ? "no other action requires it" : "it was requested");
    }
    outcome.waits().all().stream()
        .filter(wait -> wait.action().id() == action.id)
        .forEach(wait -> reasons.add(wait.reason()));
    return reasons;
  }

  /** Returns the reason for an action based on the state of its own resource. */
  private static String ownReason(Action action) {
    Resource resource = action.resource;
    Node to = resource.placement.assigned();
    return switch (action.task()) {
      case MONITOR ->
          action.intervalMs > 0
              ? "recurring monitor of an active resource"
              : "the state of the resource on this node is unknown";
      case START ->
          resource.seen.active()
              ? "the resource must start here or restart"
              : "the resource is assigned to this node and is stopped";
      case STOP -> {
        if (resource.isCollective()) {
          yield "some of its members or instances stop";
        }
        if (resource.nextRole() == Role.STOPPED || to == null) {
          yield "the resource must stop";
        }
        if (resource.hasFailed()) {
          yield "the resource failed and is being recovered";
        }
        yield to == action.node()
            ? "the resource must restart" + cause(action)
            : "the resource moves to " + to.name;
      }
      case PROMOTE -> "the resource was selected for promotion on this node";
      case DEMOTE -> "the resource is no longer selected for promotion on this node";
      case DELETE -> "the operation history on this node is outdated";
      case CANCEL -> "the recurring operation is no longer needed";
      default -> "the transition requires it";
    };
  }

  /**
   * Returns why a stopped resource is started again, prefixed with ": ". Returns an empty string if
   * the reason is unknown.
   */
  private static String cause(Action stop) {
    for (Link output : stop.outputs) {
      Action start = output.other;
      if (start.resource == stop.resource && start.task() == Task.START && start.reason() != null) {
        return ": " + start.reason();
      }
    }
    return "";
  }

  private static List<String> describeLinks(List<Link> links) {
    return limit(
        links.stream()
            .filter(link -> link.kinds() != Kind.NONE && isScheduled(link.other))
            .map(link -> link.other.toString())
            .distinct()
            .sorted()
            .toList());
  }

  private static List<String> limit(List<String> names) {
    if (names.size() <= MAX_LISTED) {
      return names;
    }
    String rest = "… and " + (names.size() - MAX_LISTED) + " more";
    return Stream.concat(names.stream().limit(MAX_LISTED), Stream.of(rest)).toList();
  }

  private static boolean isScheduled(Action action) {
    return action.required() && action.runnable();
  }
}
