package io.rulemaker.engine.member.election;

/**
 * The leader that a member follows.
 *
 * @param untilMs the monotonic time at which the leader's lease expires unless a heartbeat renews
 *     it, in ms
 * @param quorate whether the leader has quorum, according to its last heartbeat
 * @param fenced whether this member is being fenced, according to the leader's last heartbeat
 */
public record FollowedLeader(
    String leader, long epoch, long untilMs, boolean quorate, boolean fenced) {}
