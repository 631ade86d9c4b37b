package io.rulemaker.membership.leader;

import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.election.Election;
import io.rulemaker.membership.leader.context.LeaderContext;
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
    ActionDispatcher dispatcher = new ActionDispatcher(leader, replication);
    Acknowledgements acknowledgements = new Acknowledgements(leader);
    ControlLoop loop =
        new ControlLoop(leader, dispatcher, replication, memberChanges, acknowledgements);

    // The components that submit events to the control loop.
    Partition partition = new Partition(leader, replication, dispatcher, loop, reelection);
    FencingHandler fencingResults = new FencingHandler(leader, loop, partition);
    ReportHandler reports = new ReportHandler(leader, loop, acknowledgements, fencingResults);
    FollowerAdmission admission =
        new FollowerAdmission(
            leader, replication, memberChanges, loop, partition, reports, acknowledgements);
    CommandHandler commands =
        new CommandHandler(leader, dispatcher, replication, memberChanges, loop, partition);
    return new Leadership(
        leader,
        replication,
        loop,
        partition,
        reports,
        admission,
        new BlockedChangeResolver(leader, loop, replication),
        commands,
        new FollowerMessageHandler(
            leader, replication, loop, partition, reports, admission, commands));
  }
}
