package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.control.ControllerTimer;
import io.rulemaker.engine.control.Effect;
import io.rulemaker.engine.control.Effect.PerformOperation;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.member.MemberOutput;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.core.Invariant;
import io.rulemaker.engine.member.lease.Term;
import io.rulemaker.engine.model.Node;
import java.util.LinkedHashMap;
import java.util.Map;

/** Executes the effects of a leader's controller, or dispatches them to the responsible node. */
final class ActionDispatcher implements DeferredActionDispatcher {
  private static final String TIMER = "control ";

  private final Core core;
  private final Term term;
  private final ControlLoop control;
  private final NodeRegistry registry;
  private final Executors executors;
  private final FencingHandler fencings;
  private final VoterChanges voterChanges;
  private final Map<String, ControllerTimer> timers = new LinkedHashMap<>();
  private final ProbedExecutors probed;

  ActionDispatcher(
      Core core,
      Term term,
      ControlLoop control,
      NodeRegistry registry,
      Executors executors,
      FencingHandler fencings,
      VoterChanges voterChanges,
      ProbedExecutors probed) {
    this.core = core;
    this.term = term;
    this.control = control;
    this.registry = registry;
    this.executors = executors;
    this.fencings = fencings;
    this.voterChanges = voterChanges;
    this.probed = probed;
  }

  /** Executes one effect. */
  void carryOut(Effect effect) {
    if (effect instanceof PerformOperation order) {
      if (!executors.startBarrier().holds(order)
          && registry.barrier().admits(order, executorOf(order))) {
        dispatchAction(order);
      }
    } else if (effect instanceof Effect.FenceNode order) {
      fencings.order(order);
    } else if (effect instanceof Effect.LetLeave order) {
      releaseLeavingNodes(order);
    } else if (effect instanceof Effect.SetTimer wish) {
      String name = TIMER + wish.timer().kind() + " " + wish.timer().number();
      name += " " + wish.timer().action();
      timers.put(name, wish.timer());
      core.out.timer(name, wish.delayMs());
    } else if (effect instanceof Effect.Note one) {
      control.note(one.text());
    } else if (effect instanceof Effect.Decided decided) {
      core.out.add(new MemberOutput.Tell(decided));
      control.inputs().keep(decided.transition());
      probed.begun();
    } else if (effect instanceof Effect.TransitionEnded ended) {
      core.out.add(new MemberOutput.Tell(ended));
      probed.ended(ended.outcome());
    }
  }

  @Override
  public void dispatchDeferred(PerformOperation order) {
    late(order, () -> dispatchAction(order));
  }

  @Override
  public void resubmitDeferred(PerformOperation order) {
    late(order, () -> carryOut(order));
  }

  /**
   * Runs a callback once the leader's lease is known to be valid, if the controller still awaits
   * the action.
   */
  private void late(PerformOperation order, Runnable work) {
    term.whenSure(
        () -> {
          if (control.controller().isAwaitingResult(order)) {
            work.run();
          }
        });
  }

  /** Sends an action to the node that executes it. */
  void dispatchAction(PerformOperation order) {
    Invariant.holds(
        term.lasts() && !term.guard().waits(), "only a leader that is sure to lead gives orders");
    if (executors.orders().takes(order, known(order.request().node()))) {
      return;
    }
    if (order.node().equals(core.node())) {
      core.perform(order);
    } else {
      core.out.send(order.node(), order);
    }
  }

  private String executorOf(PerformOperation order) {
    Node node = known(order.request().node());
    return node != null && node.isRemoteNode() ? order.request().node() : order.node();
  }

  /** Looks up a node in the last decision. */
  private Node known(String name) {
    return control.controller().decision().cluster().nodes.named(name);
  }

  private void releaseLeavingNodes(Effect.LetLeave order) {
    voterChanges.whenSettled(() -> leaveNow(order));
  }

  private void leaveNow(Effect.LetLeave order) {
    if (order.node().equals(core.node())) {
      registry.handleLeaveRequest(core.node(), core.settings.instance());
    } else {
      core.out.send(order.node(), order);
    }
  }

  /** Handles a timer; returns false if the timer does not belong to this class. */
  boolean timer(String name) {
    if (probed.timer(name)) {
      return true;
    }
    ControllerTimer timer = timers.remove(name);
    if (timer != null) {
      control.take(new Event.TimerFired(timer));
    }
    return timer != null;
  }

  /** Cancels all controller timers. */
  void end() {
    timers.keySet().forEach(core.out::cancel);
    timers.clear();
  }
}
