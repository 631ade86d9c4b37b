package io.rulemaker.engine.member.election;

import io.rulemaker.engine.member.DocumentOrder;
import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.port.MemberDocument;
import java.util.List;

/** Builds the messages with which a member grants its vote. */
final class VoteResponseBuilder {
  private VoteResponseBuilder() {}

  /**
   * Builds the response for a vote that has been persisted, including any state the candidate may
   * lack.
   */
  static MemberMessage.Grant to(MemberMessage.Claim claim, Core core) {
    MemberDocument document = core.disk.durable();
    DocumentOrder order = DocumentOrder.of(document);
    boolean newer = order.compareTo(claim.document()) > 0;
    boolean known =
        core.status.epoch() == 0
            || (core.status.epoch() == claim.statusEpoch()
                && core.status.number() <= claim.statusNumber());
    return new MemberMessage.Grant(
        claim.epoch(),
        core.settings.instance(),
        core.votes.sawAll(),
        core.leaving(),
        order,
        newer ? document.cib() : null,
        document.writtenIn(),
        core.status.epoch(),
        known ? null : core.status.copy(),
        core.reports.taken(),
        core.reports.open(),
        List.copyOf(core.underWay),
        core.isRecovering());
  }
}
