package io.rulemaker.membership.leader.registry;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.NodeRecord;
import io.rulemaker.membership.lease.Followers;
import io.rulemaker.scheduler.model.Holder.Contact;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/** Asserts that the records, the followers, the guard and the status of an idle leader agree. */
public final class RegistryInvariant {
  private RegistryInvariant() {}

  public static void check(NodeRegistry registry, Followers followers, Element cib) {
    Set<String> joined =
        NodeState.all(cib).stream()
            .filter(NodeState::hasJoined)
            .map(NodeState::name)
            .collect(Collectors.toSet());
    Set<String> names = new HashSet<>(registry.records().all().keySet());
    names.addAll(followers.names());
    names.addAll(followers.executors());
    for (String node : names) {
      NodeRecord known = registry.recordOf(node);
      Contact contact = registry.guard().contact(node);
      boolean serves = followers.has(node) && !registry.leaveRequests().has(node);
      boolean agree =
          switch (known.state()) {
            case MAY_RUN ->
                serves
                    ? contact == Contact.ADMITTED
                        && followers.requireInstance(node).equals(known.instance())
                    : contact == Contact.LOST || contact == Contact.AWAITED;
            case LEFT_RUNNING -> !serves && contact == Contact.LEFT;
            case DOWN, UNKNOWN -> !serves && (contact == null || !registry.areRecordsApplied());
          };
      Invariant.check(
          agree && joined.contains(node) == followers.has(node),
          "a node's record, its follower, the guard and the status agree",
          node,
          known,
          serves,
          String.valueOf(contact),
          joined.contains(node));
    }
  }
}
