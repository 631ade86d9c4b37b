package io.rulemaker.rules.control;

/**
 * The vote counts and quorum options, as seen from a quorate partition (specification L-33).
 *
 * @param lastManStanding the option {@code last_man_standing}
 * @param allowDownscale the option {@code allow_downscale}
 * @param autoTieBreaker the option {@code auto_tie_breaker}
 * @param stable whether no member joined or left during the {@code last_man_standing_window}
 * @param expected the current expected votes
 * @param present the votes of members in this partition
 * @param staying the votes of members in this partition that are not shutting down
 */
public record ExpectedVotes(
    boolean lastManStanding,
    boolean allowDownscale,
    boolean autoTieBreaker,
    boolean stable,
    int expected,
    int present,
    int staying) {}
