package io.rulemaker.membership.leader;

import static java.util.Objects.requireNonNull;

import io.rulemaker.controller.Effect;
import io.rulemaker.controller.TransitionPlan;
import io.rulemaker.controller.TransitionPlan.ObservedNode;
import io.rulemaker.membership.MemberMessage.LeaderlessStops;
import io.rulemaker.membership.MemberMessage.RegisterExecutorResponse;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.membership.status.StatusPublisher;
import io.rulemaker.scheduler.transition.TransitionRun.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tells executors what members read from their copy of the CIB: which of their reports were
 * processed, and the settings that they need without a leader.
 */
final class Acknowledgements {

  private static final String TIMER = "acknowledgements";

  private final LocalNode self;
  private final Outbox out;
  private final Term term;
  private final LeaderController control;
  private final StatusPublisher publisher;

  /** The last response to each executor. */
  private final Map<String, RegisterExecutorResponse> sent = new TreeMap<>();

  private boolean scheduled;

  /** Whether the last transition has completed, and with it all probes that were missing. */
  private boolean complete;

  Acknowledgements(LeaderContext leader) {
    this.self = leader.member().self();
    this.out = leader.member().out();
    this.term = leader.term();
    this.control = leader.control();
    this.publisher = leader.publisher();
  }

  /** Follows the transitions. Each one may change the settings, or complete the probes. */
  void observe(Effect effect) {
    if (effect instanceof Effect.Decided) {
      complete = false;
      sendChangedStops();
    } else if (effect instanceof Effect.TransitionEnded ended) {
      complete = ended.outcome() == Outcome.COMPLETE;
      schedule();
    }
  }

  /** Schedules a batch. The delay is too short to make an executor resend its reports. */
  void schedule() {
    if (!scheduled && !sent.isEmpty()) {
      scheduled = true;
      out.timer(TIMER, self.leaseMs() / 8);
    }
  }

  /** Responds to an executor immediately. */
  void send(String node) {
    sent.put(node, responseTo(node, false));
    out.send(node, sent.get(node));
  }

  /** Sends the responses that have changed when the timer expires. Ignores all other timers. */
  void handleTimer(String name) {
    if (!name.equals(TIMER)) {
      return;
    }
    scheduled = false;
    sent.keySet().removeIf(node -> !term.followers().isIntroduced(node));
    for (String node : sent.keySet()) {
      RegisterExecutorResponse response =
          responseTo(node, sent.get(node).probed() || isProbed(node));
      RegisterExecutorResponse last = requireNonNull(sent.put(node, response));
      if (!response.equals(last)) {
        // The order can be long, and acknowledgements are frequent.
        boolean known = Objects.equals(response.stops(), last.stops());
        out.send(node, known ? response.withStops(null) : response);
      }
    }
  }

  /** The executors must know the order before a probe of the new transition finds a resource. */
  private void sendChangedStops() {
    sent.replaceAll(
        (node, last) -> {
          RegisterExecutorResponse next = last.withStops(stopsOf(node));
          if (next.equals(last) || !term.followers().isIntroduced(node)) {
            return last;
          }
          out.send(node, next);
          return next;
        });
  }

  private RegisterExecutorResponse responseTo(String node, boolean probed) {
    String instance = term.followers().requireInstance(node);
    return new RegisterExecutorResponse(
        term.number(),
        instance,
        publisher.lastProcessedReport(node, instance),
        noQuorumPolicyOf(node),
        control.usesStorageFencing(),
        probed,
        stopsOf(node));
  }

  private @Nullable LeaderlessStops stopsOf(String name) {
    TransitionPlan plan = control.controller().decision();
    if (plan == null) {
      return null;
    }
    ObservedNode node = plan.node(name);
    boolean maintenance = node != null && node.maintenance();
    return new LeaderlessStops(
        plan.stopOrder(),
        maintenance ? List.of() : plan.stoppedWithoutQuorum().stream().sorted().toList());
  }

  /** Like a member, an executor in maintenance mode neither stops nor demotes a resource. */
  private @Nullable String noQuorumPolicyOf(String name) {
    String policy = control.noQuorumPolicy();
    ObservedNode node = control.nodeNamed(name);
    boolean stops = "stop".equals(policy) || "demote".equals(policy);
    return stops && node != null && node.maintenance() ? "freeze" : policy;
  }

  /**
   * A transition includes all missing probes of the nodes that were online when it was computed.
   */
  private boolean isProbed(String name) {
    ObservedNode node = control.nodeNamed(name);
    return complete && control.isIdle() && node != null && node.online() && !node.unclean();
  }
}
