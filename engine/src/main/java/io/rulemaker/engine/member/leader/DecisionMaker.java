package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.ClusterSnapshot;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.member.MemberOutput;
import io.rulemaker.engine.member.core.Core;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Requests a leader's decisions from the node service, using the user policies or, if those fail,
 * an earlier set. The status is frozen until the response arrives.
 */
final class DecisionMaker {
  private final Core core;
  private final PolicySetSelector policies;
  private final Consumer<String> note;

  /** The most recent decision request, whether or not it has been answered. */
  private MemberOutput.Decide asked;

  private long askedMs;

  /**
   * Creates an instance with no pending request.
   *
   * @param note shows a message to the operator
   */
  DecisionMaker(Core core, PolicySetSelector policies, Consumer<String> note) {
    this.core = core;
    this.policies = policies;
    this.note = note;
  }

  /** Requests a decision. */
  void ask(ClusterSnapshot snapshot) {
    asked = new MemberOutput.Decide(core.nextRequest(), snapshot, policies.next());
    askedMs = core.nowMs();
    policies.begins(asked.policies());
    core.out.add(asked);
  }

  /**
   * Returns whether a response matches the latest request; responses from an earlier leadership do
   * not.
   */
  boolean isAwaitingResult(long question) {
    return asked != null && question == asked.question();
  }

  /** Records that the decision succeeded. */
  void decided() {
    policies.decided(asked.policies());
  }

  /**
   * Handles a failed decision. If it used user policies, it is retried immediately with an earlier
   * set. If it used only the built-in policies, nothing changes and the controller retries later.
   *
   * @return whether the decision is retried immediately
   */
  boolean undecided(String why) {
    boolean own = asked.policies() != null;
    if (policies.failed(asked.policies(), why)) {
      note.accept(
          (own
                  ? "policies are set aside, because no decision could be made with them: "
                  : "no decision can be made, and all stays as it is until one can: ")
              + why);
    }
    if (own) {
      ask(asked.snapshot());
    }
    return own;
  }

  /** Returns the event for the controller if a different policy set should be used from now on. */
  Optional<Event> policiesChanged() {
    String next = policies.next();
    return asked == null || Objects.equals(next, asked.policies())
        ? Optional.empty()
        : Optional.of(new Event.PoliciesChanged(next == null ? "" : next));
  }

  /**
   * Records that the decision is still running after a full lease; such a decision may crash the
   * service.
   */
  void lasts() {
    if (core.nowMs() - askedMs >= core.leaseMs()) {
      policies.lasts(asked.policies());
    }
  }
}
