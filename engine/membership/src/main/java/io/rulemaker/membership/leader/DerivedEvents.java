package io.rulemaker.membership.leader;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.Event.FencingFinished;
import io.rulemaker.controller.Event.MembershipChanged;
import io.rulemaker.membership.leader.executors.RegisteredExecutors;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.lease.Term;
import java.util.ArrayList;
import java.util.List;

/**
 * Prepares events just before the controller receives them: corrects the quorum flag of deferred
 * membership events, and adds the events that follow from fencing an executor.
 */
record DerivedEvents(
    Term term, RegisteredExecutors registered, ExecutorActionRouter router, NodeRegistry registry) {
  /** Returns the given events, plus loss events for fenced executors that had not registered. */
  List<Event> addTo(List<Event> events) {
    List<Event> all = new ArrayList<>();
    for (Event event : events) {
      all.add(withoutLostQuorum(event));
      if (event instanceof FencingFinished fencing && fencing.confirmsTargetDown()) {
        String target = fencing.request().target();
        if (registered.awaited().remove(target)) {
          all.addAll(router.abandon(target));
          all.add(new Event.RemoteLost(target, false));
        }
        // A node that is admitted again has rebooted since it was fenced.
        if (!registered.has(target) && !term.followers().has(target)) {
          registry.recordDown(target);
        }
      }
    }
    return all;
  }

  /** Clears the quorum flag of a deferred membership event if quorum has since been lost. */
  private Event withoutLostQuorum(Event event) {
    if (event instanceof MembershipChanged old && old.quorate() && !term.quorate()) {
      return new MembershipChanged(
          old.leader(), old.joined(), old.lost(), old.left(), false, old.histories());
    }
    return event;
  }
}
