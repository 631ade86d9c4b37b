package io.rulemaker.node.decision;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.common.BundledFiles;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.MemberSettings;
import io.rulemaker.membership.voter.Member;
import io.rulemaker.node.decision.DecisionTask.Outcome;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.transport.Envelope;
import io.rulemaker.transport.WireFormat;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;

/**
 * Rehearses a failover in memory: three members elect a leader, start resources, lose the leader
 * and recover. This loads the code of the election, the message encoding and the controller in this
 * process, and of the scheduler in the worker process. Otherwise the first real failover would
 * spend most of its time loading classes.
 */
final class WarmUp {
  private static final List<String> NODES = List.of("one", "two", "three");

  /** Limits the rehearsal, because a custom policy may keep the cluster from converging. */
  private static final int MAX_STEPS = 2_000;

  private record Delivery(String node, MemberInput input) {}

  private final Function<ClusterSnapshot, Outcome> scheduler;
  private final Map<String, Member> members = new LinkedHashMap<>();
  private final Queue<Delivery> pending = new ArrayDeque<>();
  private final WireFormat wire = new WireFormat();
  private long nowMs = 1_735_689_600_000L;
  private String failure;

  private WarmUp(Function<ClusterSnapshot, Outcome> scheduler, Element cib) {
    this.scheduler = scheduler;
    var quorum = QuorumCounter.Settings.majorityOf(Set.copyOf(NODES));
    for (String node : NODES) {
      var settings = new MemberSettings(node, "warm-up", quorum, LossDetection.MAX_MS, node);
      members.put(node, Member.resumed(settings, PolicySet.builtIn(), cib.copy()));
    }
  }

  /** Runs the rehearsal. Returns the reason why a decision failed, or null if none did. */
  static String run(Function<ClusterSnapshot, Outcome> scheduler) {
    Element cib;
    try {
      cib =
          CibReader.parse(
              BundledFiles.text(WarmUp.class, "/io/rulemaker/node/warm-up.xml"), "warm-up.xml");
      SchemaUpgrade.upgrade(cib, notice -> {});
    } catch (CibException e) {
      throw new IllegalStateException("cannot read a bundled resource", e);
    }
    Cibs.observe(cib); // The service itself reads fence devices with the scheduler's readers.
    WarmUp rehearsal = new WarmUp(scheduler, cib);
    rehearsal.converge(1);
    rehearsal.members.values().removeIf(Member::leads);
    rehearsal.converge(2);
    return rehearsal.failure;
  }

  /** Reports the current members to each other, and delivers inputs until none are left. */
  private void converge(long viewNumber) {
    ClusterView view = new ClusterView(viewNumber, List.copyOf(members.keySet()));
    members.keySet().forEach(node -> deliver(node, new MemberInput.ViewChanged(view)));
    for (int i = 0; i < MAX_STEPS && failure == null && !pending.isEmpty(); i++) {
      Delivery next = pending.remove();
      Member member = members.get(next.node());
      if (member != null) {
        member.step(next.input(), ++nowMs).forEach(output -> handle(next.node(), output));
      }
    }
  }

  private void deliver(String node, MemberInput input) {
    pending.add(new Delivery(node, input));
  }

  /** Completes every request at once. No timer fires, because nothing is late. */
  private void handle(String node, MemberOutput output) {
    if (output instanceof MemberOutput.Send send) {
      deliver(send.to(), transmit(node, send.message()));
    } else if (output instanceof MemberOutput.Broadcast broadcast) {
      members.keySet().forEach(to -> deliver(to, transmit(node, broadcast.message())));
    } else if (output instanceof MemberOutput.Store store) {
      deliver(node, new MemberInput.Stored(store.writeId()));
    } else if (output instanceof MemberOutput.Decide request) {
      Outcome outcome = scheduler.apply(request.snapshot());
      failure = outcome.failure();
      deliver(node, new MemberInput.Decided(request.requestId(), outcome.plan()));
    } else if (output instanceof MemberOutput.Perform perform) {
      deliver(node, new MemberInput.LocalEvent(succeeded(perform.action())));
    } else if (output instanceof MemberOutput.Fence fence) {
      deliver(node, new MemberInput.LocalEvent(succeeded(fence.action())));
    }
  }

  private MemberInput transmit(String sender, Message message) {
    try {
      Envelope received = wire.read(wire.write(new Envelope(sender, 0, message))).orElseThrow();
      return new MemberInput.MessageReceived(sender, received.message());
    } catch (WireFormat.WireException e) {
      throw new IllegalStateException("cannot decode " + message, e);
    }
  }

  private static Event succeeded(Effect.PerformOperation action) {
    int exitCode = action.request().probes() ? ExitCode.NOT_RUNNING : action.key().targetRc();
    return new Event.OperationFinished(
        action.key(), action.node(), action.request(), OperationResult.done(exitCode));
  }

  private static Event succeeded(Effect.FenceNode action) {
    FencingResult result = new FencingResult(FencingResult.Outcome.DONE, "", "warm-up");
    return new Event.FencingFinished(action.key(), action.request(), result);
  }
}
