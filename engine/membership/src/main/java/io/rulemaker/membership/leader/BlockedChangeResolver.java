package io.rulemaker.membership.leader;

import io.rulemaker.controller.Effect.FenceNode;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.fencing.FencingCoordinator;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.leader.replication.BlockedChange;
import io.rulemaker.membership.leader.replication.Replication;
import io.rulemaker.membership.lease.CommittedCib;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.scheduler.fence.FencingDigest;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Resolves configuration changes that are blocked by a failing fencing.
 *
 * <p>With {@code two_node}, a member writes nothing until its lost peer is fenced: the peer may
 * also have quorum, and one of two diverging configurations would be lost. If the fence device is
 * misconfigured, the change that fixes the device would wait for the fencing, and the fencing for
 * that change. The failed fencing is therefore retried with the devices of the proposed
 * configuration, which exists only in memory. If that succeeds, this member is the only writer and
 * commits the change as usual; otherwise the change is rejected.
 */
final class BlockedChangeResolver {
  private final Quorum quorum;
  private final Term term;
  private final CommittedCib committed;
  private final LeaderController control;
  private final ControlLoop loop;
  private final Replication replication;
  private final FencingCoordinator fencings;
  private final NodeRegistry registry;
  private boolean retrying;

  BlockedChangeResolver(LeaderContext leader, ControlLoop loop, Replication replication) {
    this.quorum = leader.member().quorum();
    this.term = leader.term();
    this.committed = leader.committed();
    this.control = leader.control();
    this.loop = loop;
    this.replication = replication;
    this.fencings = leader.fencings();
    this.registry = leader.registry();
  }

  /**
   * Resolves the oldest blocked change once fencing the peer has failed, or if no fencing is
   * pending or expected.
   */
  void check() {
    if (retrying
        || replication.idle()
        || replication.isSoleWriter()
        || registry.peers().othersAreDown()) {
      return;
    }
    for (String peer : quorum.counter().established()) {
      FencingRequest failed = fencings.lastFailed(peer);
      if (!term.followers().has(peer) && (failed != null || isNoFencingExpected())) {
        replication.blocked().ifPresent(change -> resolve(change, peer, failed));
        return;
      }
    }
  }

  private boolean isNoFencingExpected() {
    return control.controller().idle()
        && !control.controller().needsDecisionRetry()
        && fencings.targets().isEmpty();
  }

  private void resolve(BlockedChange change, String peer, @Nullable FencingRequest failed) {
    String blocked =
        "node '"
            + peer
            + "' is lost and not fenced, so it may also be changing the configuration. ";
    String confirm =
        "if you have verified that it is powered off, run 'rulemaker fence confirm %s --force'"
            .formatted(peer);
    Consumer<String> reject =
        advice -> change.refusal().accept(blocked + advice + "; or, " + confirm);
    if (failed == null) {
      reject.accept("Run 'rulemaker fence node " + peer + "' first");
    } else if (FencingDigest.of(change.proposed()).equals(FencingDigest.of(committed.cib()))) {
      reject.accept("Fix its fence device first");
    } else {
      retrying = true;
      fencings.retry(
          new FenceNode(null, term.number(), failed),
          change.proposed(),
          term.instance(peer),
          result -> {
            retrying = false;
            if (!result.succeeded()) {
              String reason = "Fencing also failed with the changed devices: " + result.reason();
              reject.accept(reason + ". Correct the device settings");
            }
          });
      loop.submit(List.of());
    }
  }
}
