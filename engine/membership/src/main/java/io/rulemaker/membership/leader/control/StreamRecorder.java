package io.rulemaker.membership.leader.control;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Controller;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Effects;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.Recording.Ending;
import io.rulemaker.controller.Recording.SegmentBegun;
import io.rulemaker.controller.Recording.StepTaken;
import io.rulemaker.controller.RecordingPatches;
import io.rulemaker.controller.TransitionPlan;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.LocalPolicies;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.policy.PolicyRecord;
import io.rulemaker.scheduler.transition.GraphXml;
import io.rulemaker.scheduler.transition.TransitionGraph;
import io.rulemaker.scheduler.transition.TransitionGraph.Synapse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Buffers the latest controller steps for clients that are making a recording. Nothing is buffered
 * if no client has polled recently. The first {@link #RETENTION_MS} of a leadership are always
 * buffered, because a client that was recording the previous leader needs time to reconnect.
 */
public final class StreamRecorder {
  /** How long a line is retained, and how long recording continues after the last poll, in ms. */
  static final long RETENTION_MS = 15_000;

  private static final int MAX_LINES = 4_096;
  private static final int MAX_PAGE_LINES = 64;
  private static final int MAX_PAGE_DECISIONS = 8;

  private final LocalNode self;
  private final LocalPolicies localPolicies;
  private final Controller controller;

  private final long term;
  private final Deque<Line> lines = new ArrayDeque<>();
  private final RecordingPatches patches = new RecordingPatches();
  private final List<MadeDecision> decisions = new ArrayList<>();
  private Supplier<List<Holder>> holders = List::of;
  private List<Event> events = List.of();
  private long startedMs;
  private long last;
  private long segmentStart;
  private long polledMs;
  private boolean segmentRequested;
  private @Nullable SegmentBegun pendingCheckpoint;
  private @Nullable PolicyRecord recordedPolicies;

  /** A line of the recording. A step's decisions are not in {@code what}, but in the list. */
  private record Line(
      long number, long atMs, Recording what, Recording compact, List<MadeDecision> decisions) {
    Recording toRecording(Command.GetRecording request) {
      return (request.patches() ? compact : what) instanceof StepTaken step
          ? new StepTaken(
              step.atMs(),
              step.events(),
              decisions.stream().map(each -> each.toRecording(request.fencingOnly())).toList(),
              step.ending(),
              step.disabledPolicies())
          : what;
    }
  }

  /** A decision whose graph is converted to XML only on request, because it can be large. */
  private record MadeDecision(Effect.Decided effect, TransitionGraph graph) {
    Recording.Decided toRecording(boolean fencingOnly) {
      Element xml = GraphXml.write(fencingOnly ? fencings() : graph);
      return new Recording.Decided(effect.transition(), effect.causes(), effect.summary(), xml);
    }

    private TransitionGraph fencings() {
      return new TransitionGraph(
          graph.options(),
          graph.synapses().stream()
              .filter(synapse -> synapse.action().is(Task.STONITH))
              .map(synapse -> new Synapse(synapse.priority(), synapse.action(), List.of()))
              .toList());
    }
  }

  StreamRecorder(MemberContext member, Controller controller, long term) {
    this.self = member.self();
    this.localPolicies = member.localPolicies();
    this.controller = controller;

    this.term = term;
  }

  /**
   * Starts recording at the beginning of the leadership, before the first decision.
   *
   * @param holders supplies all possible holders of resources for each checkpoint
   */
  public void begin(Supplier<List<Holder>> holders) {
    this.holders = holders;
    polledMs = self.nowMs();
    addSegmentStart(checkpoint());
  }

  private boolean isRecording() {
    return self.nowMs() - polledMs <= RETENTION_MS;
  }

  private SegmentBegun checkpoint() {
    int customRules = localPolicies.loaded().rules();
    return controller.checkpoint(self.wallMs()).withLeaderState(customRules, holders.get());
  }

  /** Records that a decision is about to be made. */
  void deciding() {
    if (isRecording()
        && segmentRequested
        && pendingCheckpoint == null
        && !controller.isInTransition()) {
      pendingCheckpoint = checkpoint();
    }
  }

  /** Records the start of a step. Any decision in progress is discarded. */
  void recordStepStart(List<Event> events) {
    if (controller.decides()) {
      finishStep(Ending.INTERRUPTED);
    }
    this.events = events;
    startedMs = self.wallMs();
    decisions.clear();
  }

  /** Finishes a step whose decision has failed. */
  void undecided() {
    finishStep(Ending.DECISION_FAILED);
  }

  /** Records a completed decision and finishes its step. */
  void decided(TransitionPlan decision, Effects effects) {
    Effect.Decided effect = effects.of(Effect.Decided.class).get(0);
    if (isRecording()) {
      decisions.add(new MadeDecision(effect, decision.graph()));
    }
    stepped();
  }

  /** Records a step, unless it is waiting for a decision. */
  void stepped() {
    if (!controller.decides()) {
      finishStep(Ending.COMPLETED);
    }
  }

  private void finishStep(Ending ending) {
    SegmentBegun checkpoint = pendingCheckpoint;
    pendingCheckpoint = null;
    if (!isRecording()) {
      lines.clear();
      segmentRequested = false;
      last++; // Skip a line number so that a returning client detects the gap.
      return;
    }
    if (checkpoint != null && !decisions.isEmpty()) {
      // The checkpoint includes the effects of this step's events, so they precede it.
      addStep(events, List.of(), Ending.INTERRUPTED);
      addSegmentStart(checkpoint.withDecisionCauses(decisions.get(0).effect().causes()));
      addStep(List.of(), decisions, ending);
    } else {
      addStep(events, decisions, ending);
    }
  }

  private void addStep(List<Event> handled, List<MadeDecision> made, Ending ending) {
    if (segmentStart > 0 && (!handled.isEmpty() || !made.isEmpty() || ending != Ending.COMPLETED)) {
      add(
          new StepTaken(
              startedMs, handled, List.of(), ending, made.isEmpty() ? null : changedPolicyRecord()),
          made);
    }
  }

  /** Returns the disabled policies of the last decision, or null if they are already recorded. */
  private @Nullable Element changedPolicyRecord() {
    PolicyRecord before = recordedPolicies;
    recordedPolicies = PolicyRecord.of(controller.cib()).schedulerInput();
    Element attributes = new Element("policies");
    recordedPolicies.writeTo(attributes);
    return recordedPolicies.equals(before) ? null : attributes;
  }

  private void addSegmentStart(SegmentBegun checkpoint) {
    segmentRequested = false;
    recordedPolicies = PolicyRecord.of(checkpoint.cib()).schedulerInput();
    add(checkpoint, List.of());
    segmentStart = last;
  }

  private void add(Recording what, List<MadeDecision> made) {
    lines.add(new Line(++last, self.wallMs(), what, patches.compact(what), List.copyOf(made)));
    while (lines.size() > MAX_LINES || lines.peek().atMs() < self.wallMs() - RETENTION_MS) {
      lines.remove();
    }
  }

  /** Returns the lines recorded since a client's previous request. */
  public Reply.Recorded page(Command.GetRecording request, boolean settled) {
    if (!isRecording()) {
      lines.clear();
    }
    polledMs = self.nowMs();
    long from = request.after();
    if (request.term() != term || from > last || from < last - lines.size()) {
      if (!isRetained(segmentStart)) {
        requestNewSegment();
      }
      if (!isRetained(segmentStart)) {
        return new Reply.Recorded(self.name(), 0, 0, List.of(), false, 0);
      }
      from = segmentStart - 1;
    }
    return page(from, request, settled);
  }

  private boolean isRetained(long number) {
    return number > last - lines.size() && number > 0;
  }

  /** Records a new checkpoint now if the controller is idle, otherwise at the next decision. */
  private void requestNewSegment() {
    if (controller.idle()) {
      addSegmentStart(checkpoint());
    } else {
      segmentRequested = true;
    }
  }

  private Reply.Recorded page(long after, Command.GetRecording request, boolean settled) {
    List<Recording> page = new ArrayList<>();
    long to = after;
    int decisionCount = 0;
    for (Line line : lines) {
      if (line.number() > after
          && page.size() < MAX_PAGE_LINES
          && decisionCount < MAX_PAGE_DECISIONS) {
        page.add(line.toRecording(request));
        to = line.number();
        decisionCount +=
            line.what() instanceof StepTaken ? line.decisions().size() : MAX_PAGE_DECISIONS;
      }
    }
    boolean complete = to == last && segmentStart > 0;
    return new Reply.Recorded(
        self.name(), term, to, page, settled && to == last, complete ? self.wallMs() : 0);
  }
}
