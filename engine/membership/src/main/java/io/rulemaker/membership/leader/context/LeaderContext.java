package io.rulemaker.membership.leader.context;

import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.election.Election;
import io.rulemaker.membership.election.Takeover;
import io.rulemaker.membership.fencing.FencingCoordinator;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.control.PolicySelector;
import io.rulemaker.membership.leader.registry.FencingPrecedence;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.leader.registry.QuorumFiles;
import io.rulemaker.membership.leader.registry.WatchdogPromises;
import io.rulemaker.membership.lease.CommittedCib;
import io.rulemaker.membership.lease.Followers;
import io.rulemaker.membership.lease.LastContacts;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.membership.status.StatusPublisher;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * The components that a leader's classes share: the term, the controller and the node state. Like
 * {@link MemberContext}, this is a parameter object for constructors; only {@code Leadership} keeps
 * a reference to it.
 */
public record LeaderContext(
    MemberContext member,
    Takeover start,
    CommittedCib committed,
    FencingCoordinator fencings,
    Term term,
    PolicySelector policies,
    StatusPublisher publisher,
    LeaderController control,
    NodeRegistry registry,
    WatchdogPromises promises,
    FencingPrecedence precedence,
    QuorumFiles files) {

  /** Creates the components for the term of an election that this member has won. */
  public static LeaderContext create(MemberContext member, Election won) {
    LocalNode self = member.self();
    Takeover start = new Takeover(member, won);
    CommittedCib committed = new CommittedCib(start.document(), self.settings());
    FencingCoordinator fencings = new FencingCoordinator(member, start.before().fencings());
    won.votes()
        .forEach((node, state) -> fencings.inheritedCalls().replace(node, state.fenceCalls()));
    Followers followers = new Followers(self);
    won.votes().forEach((node, state) -> followers.add(node, state.vote(), won.startedMs()));
    List<String> late = new ArrayList<>(member.view().others());
    late.removeAll(followers.names());
    member.grace().beginTerm(late, won.startedMs());
    Term term = new Term(member, won.term(), followers, committed, fencings);

    StatusPublisher publisher = new StatusPublisher(member.replica(), won.term());
    self.tables().addForTerm(publisher.acknowledgedNodes());
    BiConsumer<String, BooleanSupplier> notes =
        (text, lasts) -> {
          publisher.notes().add(text, self.wallMs(), lasts);
          member.out().note(text);
        };
    PolicySelector policies = new PolicySelector(member, committed.cib(), notes);
    LeaderController control =
        new LeaderController(member, term, fencings, publisher, policies, start.cib());
    NodeRegistry registry = new NodeRegistry(member, term, committed, control, start);
    publisher.publishStopsFrom(
        () -> {
          registry.forgetCommittedStops();
          return registry.uncommittedStops();
        });
    WatchdogPromises promises =
        new WatchdogPromises(
            member,
            term,
            committed,
            control,
            registry,
            fencings,
            new LastContacts(member, term, won.votes()));
    return new LeaderContext(
        member,
        start,
        committed,
        fencings,
        term,
        policies,
        publisher,
        control,
        registry,
        promises,
        new FencingPrecedence(member, term, registry.guard(), fencings, control),
        new QuorumFiles(member, term, committed, control, start));
  }
}
