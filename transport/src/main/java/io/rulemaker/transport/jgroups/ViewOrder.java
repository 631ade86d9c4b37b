package io.rulemaker.transport.jgroups;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jgroups.Address;
import org.jgroups.stack.MembershipChangePolicy;

/**
 * Orders the members of a view. A joining member comes last. When two partitions merge, the members
 * of the larger one come first, so that a previously isolated node does not become leader on its
 * return.
 */
final class ViewOrder implements MembershipChangePolicy {

  @Override
  public List<Address> getNewMembership(
      Collection<Address> members,
      Collection<Address> joiners,
      Collection<Address> leavers,
      Collection<Address> suspects) {
    Set<Address> ordered = new LinkedHashSet<>(members);
    ordered.removeAll(leavers);
    ordered.removeAll(suspects);
    ordered.addAll(joiners);
    return new ArrayList<>(ordered);
  }

  @Override
  public List<Address> getNewMembership(Collection<Collection<Address>> parts) {
    Comparator<List<Address>> largestFirst = Comparator.comparingInt(part -> -part.size());
    return parts.stream()
        .filter(part -> !part.isEmpty())
        .map(List::copyOf)
        .sorted(largestFirst.thenComparing(part -> part.get(0)))
        .flatMap(List::stream)
        .distinct()
        .collect(Collectors.toCollection(ArrayList::new));
  }
}
