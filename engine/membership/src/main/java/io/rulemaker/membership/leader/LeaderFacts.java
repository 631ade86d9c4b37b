package io.rulemaker.membership.leader;

import io.rulemaker.controller.TransitionPlan;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.fencing.FencingCoordinator;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.leader.registry.WatchdogPromises;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.model.Holder.Contact;
import io.rulemaker.scheduler.model.Options.QuorumPolicy;
import java.util.Optional;
import java.util.Set;

/** Reads the {@link DispatchFacts} from the current state of a leader. */
final class LeaderFacts implements DispatchFacts {
  private final LocalNode self;
  private final MemberView view;
  private final Quorum quorum;
  private final Term term;
  private final LeaderController control;
  private final NodeRegistry registry;
  private final FencingCoordinator fencings;
  private final WatchdogPromises promises;
  private final Reservations reservations;

  LeaderFacts(LeaderContext leader, Reservations reservations) {
    this.self = leader.member().self();
    this.view = leader.member().view();
    this.quorum = leader.member().quorum();
    this.term = leader.term();
    this.control = leader.control();
    this.registry = leader.registry();
    this.fencings = leader.fencings();
    this.promises = leader.promises();
    this.reservations = reservations;
  }

  @Override
  public boolean is(PartitionFact fact) {
    return switch (fact) {
      case QUORATE -> term.quorate();
      case QUORUM_CONNECTED -> quorum.isConnected();
      case ISOLATED -> view.isIsolated();
      case FENCING_ENABLED -> control.fences();
      case IGNORES_QUORUM -> control.hasNoQuorumPolicy(QuorumPolicy.IGNORE);
      case FENCES_WITHOUT_QUORUM -> control.hasNoQuorumPolicy(QuorumPolicy.FENCE);
      case SOLE_WRITER -> registry.peers().isSoleWriter();
      case FENCINGS_RECORDED -> registry.areFencingsRecorded();
    };
  }

  @Override
  public boolean is(String node, NodeFact fact) {
    return switch (fact) {
      case LEADER -> node.equals(self.name());
      case MAY_RUN_RESOURCES -> registry.mayRunResources(node);
      case REGISTERED -> view.isMember(node) || term.followers().isIntroduced(node);
      case ADMITTED -> registry.guard().contact(node) == Contact.ADMITTED;
      case RECORDED -> registry.versionsOf(node).isRecorded();
      case PROMISE_HOLDS -> promises.permitsActivation(node);
      case BEING_FENCED -> fencings.isBeingFenced(node);
      case MAY_YET_BE_FENCED -> fencings.mayTakeEffect(node);
      case HOLDS_RESOURCES -> !registry.guard().holds(node).isEmpty();
      case SHARES_RESOURCES ->
          !plan().resourcesWithoutUnfencing().containsAll(registry.guard().sharedResources(node));
    };
  }

  @Override
  public boolean isReservationPending(OperationRequest migration) {
    return reservations.isPending(migration);
  }

  @Override
  public Optional<OperationResult> reservationFor(OperationRequest migration) {
    return reservations.resultFor(migration);
  }

  @Override
  public Set<Holder> obstacles(String node, OperationRequest request) {
    String resource = request.resource();
    return registry
        .guard()
        .obstacles(
            node,
            request,
            plan().needsFencing(resource),
            other -> control.isRemote(other) && !plan().mayReceiveParameters(other, resource));
  }

  private TransitionPlan plan() {
    return control.controller().plan();
  }
}
