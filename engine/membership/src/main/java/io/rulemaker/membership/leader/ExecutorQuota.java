package io.rulemaker.membership.leader;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Event.AttributeChanged;
import io.rulemaker.controller.port.Hold;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberMessage.LeaveRequest;
import io.rulemaker.membership.MemberMessage.RegisterExecutor;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.leader.control.LeaderController;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Limits what an executor can add to the status and the configuration, which all members copy. */
final class ExecutorQuota {
  /** How many reports, or resources beyond the configured ones, the leader takes in one step. */
  static final int MAX_ENTRIES = 2_000;

  /** The limit for the average length of the names of held resources, in characters. */
  private static final int MAX_AVERAGE_NAME = 64;

  // The size of an executor's state, in characters, above which only awaited results are accepted.
  private static final int STATE_SIZE = 1 << 20;
  private static final int STATE_SIZE_PER_RESOURCE = 8 << 10;

  /** The limit for an executor's transient attributes. Each change sends all of them to members. */
  private static final int MAX_ATTRIBUTES_KIB = 256;

  /** The space that an attribute takes in a message apart from its name and value. */
  private static final int ATTRIBUTE_OVERHEAD = 100;

  private final LeaderController control;
  private final Set<String> reported = new HashSet<>();

  /** The last measurement, because the state does not change within a batch of reports. */
  private @Nullable Measurement last;

  private record Measurement(NodeState state, int revision, boolean full) {}

  ExecutorQuota(LeaderController control) {
    this.control = control;
  }

  /** Returns whether a message of an executor lists far more resources than are configured. */
  static boolean isOversized(Message message, Element cib) {
    int entries = 0;
    if (message instanceof RegisterExecutor request) {
      entries = Math.max(request.busyResources().size(), entriesOf(request.holds()));
    } else if (message instanceof LeaveRequest request) {
      entries = entriesOf(request.holds());
    }
    // An instance has a second hold during an activation.
    return entries > MAX_ENTRIES && entries > MAX_ENTRIES + 2 * resourceCount(cib);
  }

  private static int entriesOf(List<Hold> holds) {
    int characters = holds.stream().mapToInt(hold -> hold.resource().length()).sum();
    return Math.max(holds.size(), characters / MAX_AVERAGE_NAME);
  }

  private static int resourceCount(Element cib) {
    return cib.child("configuration").descendants("primitive").size();
  }

  /**
   * Returns whether the status has room for an event that an executor reports about itself.
   *
   * @param accepted the earlier events of the same batch, which the status does not contain yet
   */
  boolean permits(String executor, Event event, List<Event> accepted) {
    if (event instanceof Event.OperationFinished done) {
      return control.controller().isAwaitingResult(done.key())
          || !isFull(executor)
          || isRecorded(executor, done.request());
    }
    List<AttributeChanged> pending =
        accepted.stream().map(ExecutorQuota::attributeChangeIn).filter(Objects::nonNull).toList();
    return attributeDenial(event, control.cib(), pending).isEmpty();
  }

  /** Returns whether a result, such as that of a failed monitor, replaces an earlier one. */
  private boolean isRecorded(String executor, OperationRequest request) {
    return NodeState.of(control.cib(), executor)
        .operations(request.resource())
        .anyMatch(entry -> request.key().equals(entry.id()));
  }

  private boolean isFull(String executor) {
    NodeState state = NodeState.of(control.cib(), executor);
    if (last == null || !last.state().equals(state) || last.revision() != state.revision()) {
      long excess = state.size() - STATE_SIZE;
      boolean full = excess > 0 && excess / STATE_SIZE_PER_RESOURCE >= resourceCount(control.cib());
      last = new Measurement(state, state.revision(), full);
      if (!full) {
        reported.remove(executor);
      } else if (reported.add(executor)) {
        control.note(
            "Ignoring the results of unknown operations from executor '%s', whose history is implausibly large. Check that host for a compromise"
                .formatted(executor),
            () -> reported.contains(executor) && isFull(executor));
      }
    }
    return last.full();
  }

  /**
   * Returns the rejection of a command or an event that would exceed an executor's quota for
   * attributes. Deleting an attribute, or changing it without growth, is always possible.
   *
   * @param pending the accepted changes of that executor that are not in the CIB yet
   */
  static Optional<Reply> attributeDenial(
      Message request, Element cib, List<AttributeChanged> pending) {
    AttributeChanged change = attributeChangeIn(request);
    if (change == null || change.value() == null) {
      return Optional.empty();
    }

    long size = sizeOf(change);
    long total = size + pending.stream().mapToLong(ExecutorQuota::sizeOf).sum();
    for (NodeState.Attribute pair : NodeState.of(cib, change.node()).allAttributes()) {

      if (!change.name().equals(pair.name())) {
        total += sizeOf(pair.id(), pair.value());
      } else if (pair.value().length() >= change.value().length()) {
        return Optional.empty();
      }
    }
    String reason =
        "the transient attributes of executor '%s' would exceed %d KiB; delete some of them";
    return total <= MAX_ATTRIBUTES_KIB << 10
        ? Optional.empty()
        : Optional.of(
            new Reply.Refused(
                Reply.Kind.DENIED, reason.formatted(change.node(), MAX_ATTRIBUTES_KIB)));
  }

  /** The ID of an attribute consists of its set and its name. */
  private static long sizeOf(AttributeChanged change) {
    return sizeOf(Objects.toString(change.set(), "") + change.name(), change.value());
  }

  private static long sizeOf(String name, @Nullable String value) {
    return ATTRIBUTE_OVERHEAD + name.length() + (value == null ? 0 : value.length());
  }

  private static @Nullable AttributeChanged attributeChangeIn(Message request) {
    Message event = request instanceof Command command ? command.unwrapped().event() : request;
    return event instanceof AttributeChanged change ? change : null;
  }
}
