package io.rulemaker.rules.relate;

/**
 * A group member, which is the subject, in relation to the previous member of its group.
 *
 * @param ordered the group's meta attribute {@code ordered}, which is true by default
 * @param collocated the group's meta attribute {@code collocated}, which is true by default
 * @param critical the member's meta attribute {@code critical}, which is true by default
 * @param promotable whether the group is in a promotable clone
 * @param activeWithoutPrevious whether the member is active although the previous member is not
 */
public record GroupMember(
    boolean ordered,
    boolean collocated,
    boolean critical,
    boolean promotable,
    boolean activeWithoutPrevious) {}
