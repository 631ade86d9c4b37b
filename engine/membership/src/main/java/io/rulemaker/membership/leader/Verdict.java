package io.rulemaker.membership.leader;

import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.FencingResult.Outcome;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.scheduler.model.Holder;
import java.util.Set;
import java.util.stream.Collectors;

/** What the {@link DispatchDecider} says about an action, with the reason. */
sealed interface Verdict {
  record Send() implements Verdict {}

  /** The action is deferred, and decided again later. */
  enum Wait implements Verdict {
    FENCING("it, or its migration target, is being fenced"),
    COMMIT("a quorum has not stored the configuration; check the disks of the members"),
    NODE("it has not registered, or its migration target is silent; check their services");

    private final String reason;

    Wait(String reason) {
      this.reason = reason;
    }

    String describe(String node) {
      return "cannot dispatch actions to " + node + ": " + reason;
    }
  }

  /** A live migration waits for a reservation that has not been requested yet. */
  record Reserve() implements Verdict {}

  /** A live migration fails with the result of its reservation. */
  record ReservationFailed(OperationResult result) implements Verdict {}

  /** An activation is refused, because the partition has no quorum. */
  record NoQuorum() implements Verdict {
    String describe(String node) {
      return "cannot activate resources on " + node + " without quorum";
    }
  }

  /** An activation is refused, because it could violate mutual exclusion. */
  record Excluded(Set<Holder> holders) implements Verdict {
    String describe(OperationRequest request) {
      String nodes =
          holders.stream()
              .map(holder -> "%s (%s)".formatted(holder.node(), holder.contact().id()))
              .distinct()
              .collect(Collectors.joining(", "));
      return "refused %s of %s on %s: possibly active on %s"
          .formatted(request.task(), request.resource(), request.node(), nodes);
    }
  }

  /** A fencing or an unfencing ends without a call of a device. */
  enum Skip implements Verdict {
    FOREIGN(Outcome.DONE, "%s is not fenced, because it runs no resources of this cluster"),
    ISOLATED(
        Outcome.FAILED, "%s is not fenced, because this node cannot reach the message brokers"),
    QUORUM_DELAYED(
        Outcome.FAILED,
        "%s is not fenced, because the connected members are about to form a quorum"),
    DISCONNECTED(Outcome.DONE, "it is not connected"),
    RECOVERED_ELSEWHERE(Outcome.DONE, "%s is not unfenced: its resources also run elsewhere"),
    NO_QUORUM(Outcome.HELD, "%s is not unfenced without quorum, unless it is rebooted");

    private final Outcome outcome;
    private final String reason;

    Skip(Outcome outcome, String reason) {
      this.outcome = outcome;
      this.reason = reason;
    }

    String describe(String target) {
      return reason.formatted(target);
    }

    FencingResult resultFor(String target) {
      return new FencingResult(outcome, describe(target), null);
    }
  }
}
