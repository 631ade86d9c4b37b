package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.control.Effect;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.control.Event.FencingFinished;
import io.rulemaker.engine.control.Event.MembershipChanged;
import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.fencing.FencingCoordinator;
import io.rulemaker.engine.member.fencing.FencingHistory;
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
    Core core,
    Term term,
    ControlLoop control,
    NodeRegistry registry,
    UnsentActions unsent,
    Executors executors,
    RegisteredExecutors attending,
    Partition partition,
    FencingCoordinator fencings) {
  /**
   * Starts a fencing that the controller requested, unless the node is already down or repeated
   * fencing has not helped.
   */
  void order(Effect.FenceNode order) {
    String target = order.request().target();
    String why = null;
    if (!registry.mayRunResources(target)) {
      why = target + " runs nothing of this cluster: it is not fenced";
    } else if (fencings.isDown(target) && !order.request().unfences()) {
      why = target + " was fenced, and did not come up since: it is not fenced again";
    }
    if (why != null) {
      answer(order, FencingResult.Outcome.DONE, why);
    } else if (isExecutorConnected(target)
        && !order.request().unfences()
        && fencings.history().isFencingFutile(target)) {
      answer(
          order,
          FencingResult.Outcome.HELD,
          target
              + " was fenced several times, and its failure came back: it is not fenced again, and"
              + " its other resources go on. Repair the failed resource and clean it up, or fence"
              + " the node yourself");
    } else {
      List<String> able = term.followers().names();
      fencings.begin(order, FencingHistory.CLUSTER, term.instance(target), able, null);
    }
  }

  /** Returns whether a node is connected, so that its resources are known without fencing it. */
  private boolean isExecutorConnected(String target) {
    return term.followers().has(target) || attending.has(target);
  }

  private void answer(Effect.FenceNode order, FencingResult.Outcome outcome, String why) {
    FencingResult result = new FencingResult(outcome, why, null);
    unsent.answer(new Event.FencingFinished(order.key(), order.request(), result));
    control.note(why);
  }

  /**
   * Handles the result of a fencing.
   *
   * @param about the instance that ran on the target, according to the fencer; null if unknown
   */
  void take(String fencer, FencingFinished told, String about) {
    FencingFinished event = fencings.proven(fencer, told);
    boolean known = fencings.knows(fencer, event);
    FencingCoordinator.Running ended = fencings.finished(fencer, event, term.followers().names());
    if (ended != null) {
      ended(ended, FencingCoordinator.resultOf(ended, event));
    } else if (known) {
      control.publish(); // being retried on another fencer
    } else {
      if (recordInheritedFencing(event, about)) {
        List<Event> events = new ArrayList<>(List.of(event));
        if (event.confirmsTargetDown()) {
          events.addAll(gone(event.request().target()));
        }
        control.run(events);
      }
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
    if (core.executors().contains(target) || event.result().byWatchdog()) {
      return false;
    }
    String known = target.equals(core.node()) ? core.settings.instance() : term.instance(target);
    return known == null ? !term.followers().has(target) : known.equals(about);
  }

  private void ended(FencingCoordinator.Running one, FencingResult result) {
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
    } else if (attending.has(target)) {
      events.addAll(one.awaitedEvents(result));
      events.add(new Event.RemoteJoined(target)); // triggers a probe
      executors.acknowledgements().send(target, true);
    } else {
      String why = "[" + target + "] came back before it was confirmed, and was lost again";
      events.addAll(one.awaitedEvents(new FencingResult(Outcome.FAILED, why, result.device())));
    }
    control.run(events);
    if (one.client() != null) {
      one.client().accept(result);
    }
  }

  /** Removes a fenced node that was considered connected; returns the events for the controller. */
  private List<Event> gone(String target) {
    boolean follows = term.followers().has(target) && !target.equals(core.node());
    if (!follows && !attending.has(target)) {
      return List.of();
    }
    core.out.broadcast(
        new MemberMessage.FencedInstance(term.epoch(), target, term.instance(target)));
    if (!follows) {
      return List.of(executors.fenced(target));
    }
    partition.away(target);
    return List.of(here(List.of()));
  }

  private MembershipChanged here(List<String> joined) {
    return new MembershipChanged(core.node(), joined, List.of(), List.of(), term.quorate());
  }
}
