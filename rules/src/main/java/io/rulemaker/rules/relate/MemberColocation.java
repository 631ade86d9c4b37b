package io.rulemaker.rules.relate;

/**
 * Colocates a group member with the previous member.
 *
 * @param score the colocation score; 1000000 (INFINITY) is mandatory
 * @param influence whether the member's own preferences and bans can move the previous member
 */
public record MemberColocation(int score, boolean influence) {}
