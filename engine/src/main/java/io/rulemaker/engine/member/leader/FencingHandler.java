package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.control.Event.FencingFinished;
import io.rulemaker.engine.control.Event.MembershipChanged;
import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.core.LocalNode;
import io.rulemaker.engine.member.core.MemberView;
import io.rulemaker.engine.member.core.Outbox;
import io.rulemaker.engine.member.fencing.FencingCoordinator;
import io.rulemaker.engine.member.fencing.PendingFencing;
import io.rulemaker.engine.member.leader.executors.Acknowledgements;
import io.rulemaker.engine.member.leader.executors.RegisteredExecutors;
import io.rulemaker.engine.member.lease.Term;
import io.rulemaker.engine.port.FencingResult;
import io.rulemaker.engine.port.FencingResult.Outcome;
import java.util.ArrayList;
import java.util.List;

/**
 * Handles the results that fencers report. A fencing applies only to the instance that it targeted,
 * never to one that started later.
 */
record FencingHandler(
    LocalNode self,
    Outbox out,
    MemberView view,
    Term term,
    RegisteredExecutors registered,
    FencingCoordinator fencings,
    ControlLoop loop,
    Acknowledgements acknowledgements,
    Executors executors,
    Partition partition) {

  /**
   * Handles the result of a fencing.
   *
   * @param about the instance that ran on the target, according to the fencer; null if unknown
   */
  void take(String fencer, FencingFinished told, String about) {
    FencingFinished event = fencings.proven(fencer, told);
    boolean known = fencings.knows(fencer, event);
    PendingFencing ended = fencings.finished(fencer, event, term.followers().names());
    if (ended != null) {
      ended(ended, FencingCoordinator.resultOf(ended, event));
    } else if (known) {
      loop.publish(); // being retried on another fencer
    } else if (recordInheritedFencing(event, about)) {
      List<Event> events = new ArrayList<>(List.of(event));
      if (event.confirmsTargetDown()) {
        events.addAll(gone(event.request().target()));
      }
      loop.run(events);
    }
  }

  /**
   * Records a fencing that an earlier leader initiated and returns whether its result is valid. It
   * is not if the target is connected or has restarted since; such a node is fenced again when it
   * is lost. A watchdog reset is never valid here, because later leaders may have kept the target
   * active.
   */
  boolean recordInheritedFencing(FencingFinished event, String about) {
    fencings.history().foreign(event);
    if (!event.confirmsTargetDown()) {
      return true;
    }
    String target = event.request().target();
    if (view.executors().contains(target) || event.result().byWatchdog()) {
      return false;
    }
    String known = target.equals(self.name()) ? self.instance() : term.instance(target);
    return known == null ? !term.followers().has(target) : known.equals(about);
  }

  private void ended(PendingFencing one, FencingResult result) {
    String target = one.order.request().target();
    List<Event> events = new ArrayList<>();
    if (!one.confirmsTargetDown(result)) {
      events.addAll(one.answers(result));
    } else if (!one.isOutlived()) {
      events.addAll(one.answers(result));
      events.addAll(gone(target));
    } else if (term.followers().has(target)) {
      events.addAll(one.answers(result));
      events.add(here(List.of(target))); // triggers a probe
    } else if (registered.has(target)) {
      events.addAll(one.awaitedEvents(result));
      events.add(new Event.RemoteJoined(target)); // triggers a probe
      acknowledgements.send(target, true);
    } else {
      String why = "[" + target + "] came back before it was confirmed, and was lost again";
      events.addAll(one.awaitedEvents(new FencingResult(Outcome.FAILED, why, result.device())));
    }
    loop.run(events);
    if (one.client() != null) {
      one.client().accept(result);
    }
  }

  /** Removes a fenced node that was considered connected; returns the events for the controller. */
  private List<Event> gone(String target) {
    boolean follows = term.followers().has(target) && !target.equals(self.name());
    if (!follows && !registered.has(target)) {
      return List.of();
    }
    out.broadcast(new MemberMessage.FencedInstance(term.epoch(), target, term.instance(target)));
    if (!follows) {
      return List.of(executors.fenced(target));
    }
    partition.away(target);
    return List.of(here(List.of()));
  }

  private MembershipChanged here(List<String> joined) {
    return new MembershipChanged(self.name(), joined, List.of(), List.of(), term.quorate());
  }
}
