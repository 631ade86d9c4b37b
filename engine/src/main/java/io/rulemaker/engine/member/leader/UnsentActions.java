package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.control.Effect.PerformOperation;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.port.OperationResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Generates results for actions that were never sent to a node. The controller receives them after
 * the step.
 */
final class UnsentActions {
  private final Core core;
  private final RegisteredExecutors executors;
  private final List<Event> answers = new ArrayList<>();

  UnsentActions(Core core, RegisteredExecutors executors) {
    this.core = core;
    this.executors = executors;
  }

  /** Fails an action as if its node had rejected it. */
  void refuse(PerformOperation order, String why) {
    OperationResult result = OperationResult.untold(why);
    answer(new Event.OperationFinished(order.key(), order.node(), order.request(), result));
  }

  /**
   * Rejects actions because a new decision is due. An absent executor is instead reported as having
   * left: after a rejection its resources would be probed, which is impossible there, and then
   * started elsewhere although they may still be running.
   */
  void takeBack(List<PerformOperation> orders) {
    Set<String> away = new TreeSet<>();
    for (PerformOperation order : orders) {
      String node = order.request().node();
      if (!core.votes(node) && executors.isAway(node)) {
        away.add(node);
      } else {
        refuse(order, "the cluster changed before this was begun");
      }
    }
    away.forEach(node -> answer(new Event.RemoteLeft(node)));
  }

  /** Queues a result for the controller. */
  void answer(Event event) {
    answers.add(event);
  }

  /** Returns the results queued since the last call. */
  List<Event> drainResults() {
    List<Event> events = List.copyOf(answers);
    answers.clear();
    return events;
  }
}
