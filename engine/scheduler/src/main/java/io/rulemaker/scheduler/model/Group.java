package io.rulemaker.scheduler.model;

import io.rulemaker.cib.value.Booleans;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.relate.GroupMember;
import io.rulemaker.rules.relate.MemberColocation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A sequence of resources, each of which the policies relate to the previous one. */
public final class Group extends Resource {
  public final List<Primitive> members = new ArrayList<>();

  private final Cluster cluster;

  /** Null until it is needed, so that reading a configuration does not load the policies. */
  private Boolean colocated;

  public Group(Cluster cluster, String id, Resource parent, ResourceConfig config) {
    super(id, parent, config);
    this.cluster = cluster;
  }

  /** Returns whether the group is placed as a unit, because the policies colocate any member. */
  public boolean colocated() {
    if (colocated == null) {
      colocated =
          IntStream.range(0, members.size())
              .mapToObj(index -> colocation(index, new ArrayList<>()))
              .anyMatch(colocation -> colocation != null && colocation.score() > 0);
    }
    return colocated;
  }

  /**
   * Returns how a member is colocated with the previous one, or null if it is not.
   *
   * @param rules receives the deciding rule
   */
  public MemberColocation colocation(int index, List<Derivation> rules) {
    return Relations.about(cluster, members.get(index), rules)
        .askOne(Phase.RELATE, fact(index), MemberColocation.class);
  }

  /** Returns the orderings between a member and the previous one. */
  public List<ImpliedOrder> orders(int index) {
    return Relations.orders(cluster, members.get(index), fact(index));
  }

  private GroupMember fact(int index) {
    Primitive member = members.get(index);
    return new GroupMember(
        !Booleans.isFalse(config.meta("ordered")),
        !Booleans.isFalse(config.meta("collocated")),
        member.config.critical(),
        isInPromotableClone(),
        index > 0 && member.seen.active() && !members.get(index - 1).seen.active());
  }

  @Override
  public List<Primitive> children() {
    return members;
  }
}
