package io.rulemaker.harness.forecast;

import io.rulemaker.analysis.survive.ServiceLocations;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.scenarios.StepAction;
import io.rulemaker.scenarios.StepAction.BreakFencing;
import io.rulemaker.scenarios.StepAction.BreakService;
import io.rulemaker.scenarios.StepAction.Cut;
import io.rulemaker.scenarios.StepAction.FailOperation;
import io.rulemaker.scenarios.StepAction.LoseNodes;
import io.rulemaker.scenarios.StepAction.SetTransientAttribute;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Translates the name of a forecast's failure into the actions of a replay.
 *
 * @param places the nodes of each service before the failure
 */
record FailureActions(Element cib, Map<String, Set<String>> places) {
  private static final int NOT_RUNNING = 7;

  List<StepAction> of(String failure) {
    String subject = failure.split(" ")[1];
    List<String> members = NodeState.all(cib).stream().map(NodeState::name).toList();
    if (failure.matches("node \\S+ loses power")) {
      return List.of(new LoseNodes(List.of(subject)));
    } else if (failure.endsWith(" and its management controller lose power")) {
      return List.of(new BreakFencing(List.of(subject), true), new LoseNodes(List.of(subject)));
    } else if (failure.endsWith(" stays in standby")) {
      return List.of(new SetTransientAttribute(subject, "standby", "on"));
    } else if (failure.endsWith(" lose contact and fence each other")) {
      return List.of(new Cut(members.subList(0, 1), List.of(), false));
    } else if (failure.startsWith("fence device ")) {
      return List.of(new BreakFencing(members, true));
    } else if (failure.endsWith(" fails once")) {
      return List.of(crash(subject));
    } else if (failure.contains(" fails permanently on ")) {
      String node = failure.substring(failure.lastIndexOf(' ') + 1);
      return List.of(
          new FailOperation(subject, node, "start", 1, false, "", -1),
          new BreakService(subject, node, NOT_RUNNING));
    } else if (failure.endsWith(" fails and its stop hangs")) {
      BreakService crash = crash(subject);
      return List.of(new FailOperation(subject, crash.node(), "stop", 1, true, "", -1), crash);
    }
    throw new AssertionError("cannot replay the failure '" + failure + "'");
  }

  /** Breaks one instance of a service, preferring a promoted one. */
  private BreakService crash(String service) {
    Set<String> on = places.getOrDefault(ServiceLocations.promoted(service), places.get(service));
    return new BreakService(service, on.iterator().next(), NOT_RUNNING);
  }
}
