package io.rulemaker.membership.leader.replication;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Members;
import java.util.Arrays;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;

/**
 * Records in the root of the CIB which members may not know of each other, because one was added
 * while the other was down. A returning member can learn the member list only from a member that it
 * knows, so the last of those must not be removed.
 */
final class MissedMembers {
  /** Holds a word {@code MEMBER#ADDED} for each added member that a member may not know. */
  private static final String ATTRIBUTE = "missed-members";

  private MissedMembers() {}

  /**
   * Updates the record in a CIB that is a modified copy of the committed one.
   *
   * @param before the members in the committed CIB
   * @param after the members in the copy
   * @param upToDate the members that are known to have stored the committed CIB
   */
  static void update(Element cib, Members before, Members after, Set<String> upToDate) {
    Set<String> recorded = read(cib);
    Set<String> members = after.names();
    Set<String> missed = new TreeSet<>();
    for (String member : members) {
      for (String other : members) {
        boolean added = before.names().contains(member) && !before.names().contains(other);
        if (added || (recorded.contains(pair(member, other)) && !upToDate.contains(member))) {
          missed.add(pair(member, other));
        }
      }
    }
    cib.set(ATTRIBUTE, missed.isEmpty() ? null : String.join(" ", missed));
  }

  /**
   * Returns whether a member is certain to know another one that can give it the member list. That
   * one must be connected or know all members, because outdated members may know only each other.
   */
  static boolean canRejoin(
      Element cib, String member, Set<String> all, Collection<String> connected) {
    Set<String> missed = read(cib);
    return all.stream()
        .filter(other -> !other.equals(member) && !missed.contains(pair(member, other)))
        .anyMatch(
            other ->
                connected.contains(other)
                    || all.stream().noneMatch(each -> missed.contains(pair(other, each))));
  }

  private static Set<String> read(Element cib) {
    return new TreeSet<>(Arrays.asList(cib.get(ATTRIBUTE, "").split(" ")));
  }

  private static String pair(String member, String other) {
    return member + "#" + other;
  }
}
