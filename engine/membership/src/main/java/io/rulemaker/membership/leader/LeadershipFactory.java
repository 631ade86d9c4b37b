package io.rulemaker.membership.leader;

import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.election.Election;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.registry.ExecutorShutdowns;
import io.rulemaker.membership.leader.replication.MemberChanges;
import io.rulemaker.membership.leader.replication.Replication;

/**
 * Creates the components of a leader. Each component calls only components that were created before
 * it.
 */
public record LeadershipFactory(MemberContext member, Reelection reelection) {

  /** Creates a leadership that has not begun yet. */
  public Leadership create(Election won) {
    LeaderContext leader = LeaderContext.create(member, won);

    // The control loop and the components that it drives.
    Replication replication = new Replication(leader);
    MemberChanges memberChanges = new MemberChanges(leader, replication);
    ExecutorActionRouter router = new ExecutorActionRouter(leader);
    ActionDispatcher dispatcher = new ActionDispatcher(leader, replication, router);
    ExecutorShutdowns shutdowns =
        new ExecutorShutdowns(member, leader.term(), leader.control(), leader.registry());
    ControlLoop loop =
        new ControlLoop(leader, router, dispatcher, replication, memberChanges, shutdowns);

    // The components that submit events to the control loop.
    Executors executors = new Executors(leader, router, dispatcher, shutdowns, loop);
    Partition partition = new Partition(leader, replication, dispatcher, loop, reelection);
    FencingHandler fencingResults = new FencingHandler(leader, loop, executors, partition);
    ReportHandler reports = new ReportHandler(leader, shutdowns, loop, executors, fencingResults);
    FollowerAdmission admission =
        new FollowerAdmission(leader, replication, memberChanges, loop, partition, reports);
    CommandHandler commands =
        new CommandHandler(leader, replication, memberChanges, loop, partition);
    return new Leadership(
        leader,
        replication,
        loop,
        executors,
        partition,
        reports,
        admission,
        new BlockedChangeResolver(leader, loop, replication),
        commands,
        new FollowerMessageHandler(
            leader, replication, loop, executors, partition, reports, admission, commands));
  }
}
