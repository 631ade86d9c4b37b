package io.rulemaker.membership.leader;

import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.election.Election;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.replication.MemberChanges;
import io.rulemaker.membership.leader.replication.QuorumChanges;
import io.rulemaker.membership.leader.replication.Replication;
import io.rulemaker.membership.lease.Term;

/**
 * Creates the components of a leader. Each component calls only components that were created before
 * it.
 */
public record LeadershipFactory(MemberContext member, Reelection reelection) {

  /** Creates a leadership that has not begun yet. */
  public Leadership create(Election won) {
    LeaderContext leader = LeaderContext.create(member, won);
    Term term = leader.term();

    // The control loop and the components that it drives.
    Replication replication = new Replication(leader);
    MemberChanges memberChanges = new MemberChanges(leader, replication);
    ActionDispatcher dispatcher = new ActionDispatcher(leader);
    Acknowledgements acknowledgements = new Acknowledgements(leader);
    ControlLoop loop =
        new ControlLoop(leader, dispatcher, replication, memberChanges, acknowledgements);

    // The components that submit events to the control loop.
    Partition partition = new Partition(leader, replication, loop, reelection);
    FencingHandler fencing = new FencingHandler(leader, dispatcher, loop, partition);
    ReportHandler reports = new ReportHandler(leader, loop, acknowledgements, fencing);
    Dampening dampening = new Dampening(leader, loop);
    var commands =
        new CommandHandler(
            member.self(),
            term,
            leader.control(),
            leader.policies(),
            leader.registry(),
            replication,
            memberChanges,
            new QuorumChanges(leader, replication),
            loop,
            fencing,
            dampening);

    // The components that admit followers and handle their messages.
    var admission =
        new FollowerAdmission(
            member.self(), term, leader.fencings(), leader.registry(), replication, loop, reports);
    var joining =
        new JoinEvaluation(
            member.disk(),
            member.quorum(),
            member.replica(),
            member.joinElections(),
            term,
            leader.committed(),
            leader.fencings(),
            replication,
            memberChanges,
            !leader.start().assumedDown().isEmpty());
    var members =
        new MemberAdmission(leader, replication.progress(), joining, partition, admission);
    var executors = new ExecutorAdmission(leader, loop, acknowledgements, admission);
    var responses =
        new HeartbeatResponseHandler(
            member.out(),
            member.quorum(),
            term,
            leader.committed(),
            leader.promises(),
            leader.policies(),
            replication,
            loop,
            partition);
    var messages =
        new FollowerMessageHandler(
            member.out(),
            member.forwarded(),
            term,
            replication,
            loop,
            reports,
            members,
            new ExecutorScreening(leader, loop, partition, executors, dampening),
            responses,
            commands);
    return new Leadership(
        leader,
        replication,
        dispatcher,
        loop,
        partition,
        reports,
        members,
        executors,
        new BlockedChangeResolver(leader, loop, replication),
        commands,
        messages);
  }
}
