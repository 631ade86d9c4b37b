package io.rulemaker.membership.leader;

import static io.rulemaker.membership.Reply.invalid;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.Event.FencingFinished;
import io.rulemaker.controller.Event.MembershipChanged;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.FencingResult.Outcome;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.core.LocalActions;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.fencing.FencingCoordinator;
import io.rulemaker.membership.fencing.PendingFencing;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.leader.registry.WatchdogPromises;
import io.rulemaker.membership.lease.Term;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Handles the fencing commands of clients, and the results that fencers report. A fencing applies
 * only to the service instance that it targeted, never to an instance that started later.
 */
final class FencingHandler {
  private final LocalNode self;
  private final Outbox out;
  private final MemberView view;
  private final Quorum quorum;
  private final LocalActions localActions;
  private final Term term;
  private final FencingCoordinator fencings;
  private final ActionDispatcher dispatcher;
  private final ControlLoop loop;
  private final Partition partition;
  private final Succession succession;
  private final NodeRegistry registry;
  private final LeaderController control;
  private final WatchdogPromises promises;

  /** The nodes that are reported as waiting for a fence device. */
  private final Set<String> keptOut = new HashSet<>();

  FencingHandler(
      LeaderContext leader, ActionDispatcher dispatcher, ControlLoop loop, Partition partition) {
    this.self = leader.member().self();
    this.out = leader.member().out();
    this.view = leader.member().view();
    this.quorum = leader.member().quorum();
    this.localActions = leader.member().localActions();
    this.term = leader.term();
    this.fencings = leader.fencings();
    this.dispatcher = dispatcher;
    this.loop = loop;
    this.partition = partition;
    this.succession = new Succession(leader);
    this.registry = leader.registry();
    this.control = leader.control();
    this.promises = leader.promises();
  }

  /**
   * Handles a fencer's result. {@code targetInstance} is null if the fencer did not know the
   * target's instance.
   */
  void handle(String fencer, FencingFinished reported, @Nullable String targetInstance) {
    FencingFinished event = fencings.validate(fencer, reported, term.quorateSinceMs());
    boolean known = fencings.isPending(fencer, event);
    PendingFencing ended = fencings.finished(fencer, event, term.followers().names());
    if (ended != null) {
      ended(ended, FencingCoordinator.resultOf(ended, event));
    } else if (known) {
      loop.publish(); // It is retried on another fencer, or waits for its target to join.
    } else {
      List<Event> events = new ArrayList<>(inherit(event, targetInstance, true));
      if (events.contains(event) && event.confirmsTargetDown()) {
        List<PendingFencing> waiting = fencings.takeWaiting(event.request().target());
        if (!waiting.isEmpty()) {
          events.clear();
          waiting.forEach(each -> events.addAll(each.resultEvents(event.result())));
        }
        events.addAll(removeFenced(event.request().target()));
      }
      loop.run(events);
    }
  }

  /**
   * Records a fencing that an earlier leader initiated and returns its events if its result is
   * valid. The result is invalid if the target has restarted or may have been unfenced since, or if
   * it follows and cannot be removed in this step. An inherited watchdog result is always invalid,
   * because the target may have kept feeding its watchdog under a later leader.
   */
  List<Event> inherit(FencingFinished event, @Nullable String targetInstance, boolean mayRemove) {
    boolean stays =
        !mayRemove && event.confirmsTargetDown() && term.followers().has(event.request().target());
    if (!stays && isInheritedResultValid(event, targetInstance)) {
      fencings.history().recordInherited(event);
      return List.of(event);
    }
    if (!event.result().byWatchdog()) { // An inherited wait proves nothing.
      fencings.history().recordUnaccepted(event);
    }
    // The target must be unfenced again, even if it joins this leader only later.
    String target = event.request().target();
    return event.confirmsTargetDown()
            && (term.followers().has(target) || registry.recordOf(target).mayRun())
            && control.mayUnfence()
        ? List.of(new Event.AttributeChanged(target, "#node-unfenced", null))
        : List.of();
  }

  private boolean isInheritedResultValid(FencingFinished event, @Nullable String targetInstance) {
    if (!event.confirmsTargetDown()) {
      return true;
    }
    String target = event.request().target();
    if (control.mayUnfence() || view.executors().contains(target) || event.result().byWatchdog()) {
      return false;
    }
    if (quorum.counter().usesTwoNodeQuorum()
        && view.isMember(target)
        && mayHaveVotedSince(event, targetInstance)) {
      // The target may have rebooted and gained quorum from a vote, without being recorded.

      return false;
    }
    String admitted = registry.recordOf(target).instance();
    return admitted == null || admitted.equals(targetInstance);
  }

  /**
   * Only the other voter can rule out a vote for a later instance, and only for its own fencing.
   */
  private boolean mayHaveVotedSince(FencingFinished event, @Nullable String targetInstance) {
    String target = event.request().target();
    return !quorum.counter().canAttest(self.name())
        || localActions
            .termOf(event)
            .map(
                since ->
                    quorum.mayHaveGainedQuorumAlone(target, since)
                        && !quorum.hasLastVotedFor(target, targetInstance))
            .orElse(true);
  }

  private void ended(PendingFencing fencing, FencingResult result) {
    String target = fencing.target();
    List<Event> events = new ArrayList<>();
    if (!fencing.confirmsTargetDown(result)) {
      events.addAll(fencing.resultEvents(result));
    } else if (!fencing.hasTargetRestarted()) {
      events.addAll(fencing.resultEvents(result));
      events.addAll(removeFenced(target));
      Invariant.check(
          target.equals(self.name()) || !term.followers().has(target),
          "the vote of a fenced instance no longer counts",
          target);
    } else if (term.followers().has(target)) {
      events.addAll(fencing.resultEvents(result));
      events.add(membership(List.of(target))); // Reporting the follower as joined triggers a probe.
    } else {
      String reason =
          "'" + target + "' rejoined before the fencing was confirmed, and was lost again";
      events.addAll(
          fencing.awaitedEvents(new FencingResult(Outcome.FAILED, reason, result.device())));
    }
    loop.run(events);
    fencing.notifyClient(result);
  }

  /**
   * Removes a fenced node that was still considered connected. Returns the events for the
   * controller.
   */
  private List<Event> removeFenced(String target) {
    if (target.equals(self.name())) {
      view.learnFencing(target, registry.recordOf(target).fencedByDevice());
    }
    if (!term.followers().has(target) || target.equals(self.name())) {
      return List.of();
    }
    String instance = term.followers().requireInstance(target);
    out.broadcast(new MemberMessage.FencedInstance(term.number(), target, instance));
    List<Event> events = partition.removeFenced(target);
    events.add(0, membership(List.of()));
    return events;
  }

  private MembershipChanged membership(List<String> joined) {
    return new MembershipChanged(self.name(), joined, List.of(), List.of(), term.quorate());
  }

  /** Reports the rebooted nodes that are kept out, and ends the wait for those that do not join. */
  void runPeriodicTasks() {
    keptOut.removeIf(node -> !isKeptOut(node));
    List<String> waiting =
        Stream.concat(view.others().stream(), view.executors().stream())
            .filter(node -> !keptOut.contains(node) && isKeptOut(node))
            .toList();
    for (String node : waiting) {
      keptOut.add(node);
      control.note(
          "'" + node + "' has restarted, and joins when its fence device can no longer act on it",
          () -> isKeptOut(node));
    }
    if (!waiting.isEmpty() || fencings.hasFailureDue()) {
      loop.submit(List.of());
    }
  }

  private boolean isKeptOut(String node) {
    return !term.followers().has(node) && fencings.rebootedTargets().isKeptOut(node);
  }

  void fence(Command.FenceNow request, Consumer<Reply> client) {
    String node = request.node();
    if (!request.action().equals("on") && succession.handsOver(node, request)) {
      return; // The client is told of the resignation, and follows the history of the next leader.
    }
    fencings.begin(
        dispatcher.unscheduledFencing(node, request.action()),
        request.tag() == null ? "a client" : "client '" + request.tag() + "'",
        term.instance(node),
        promises.resetByMs(node),
        term.followers().names(),
        result -> client.accept(fencingReply(node, request.action(), result)));
    loop.submit(List.of());
  }

  Reply clearFencingHistory(@Nullable String node) {
    fencings.history().clear(node);
    loop.submit(List.of());
    return new Reply.Done("");
  }

  private static Reply fencingReply(String node, String action, FencingResult result) {
    String what = "fencing of " + node + " (" + action + ")";
    return result.succeeded()
        ? new Reply.Done(what + " succeeded")
        : invalid(what + " failed: " + result.reason());
  }

  void confirm(String node, Consumer<Reply> client) {
    if (term.followers().has(node) || view.executors().contains(node)) {
      client.accept(invalid("'" + node + "' is connected, so it is not down; stop it first"));
      return;
    }
    FencingResult result = new FencingResult(Outcome.DONE, "confirmed by an operator", null);
    List<PendingFencing> confirmedFencings = fencings.confirmed(node);
    if (confirmedFencings.isEmpty()) {
      FencingRequest request = new FencingRequest(node, "off", 0, 0, 0);
      loop.submit(new FencingFinished(null, request, result));
    }
    for (PendingFencing fencing : confirmedFencings) {
      loop.submit(fencing.resultEvents(result));
      fencing.notifyClient(result);
    }
    partition.confirmedDown();
    client.accept(new Reply.Done(node + " is now considered down"));
  }
}
