package io.rulemaker.transport.jgroups;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.View;
import org.jgroups.stack.Protocol;

/**
 * Keeps a restarted node out of a merge until the others have excluded its previous instance.
 *
 * <p>A node whose discovery times out starts in a view of its own. If its previous instance was the
 * coordinator of the others, JGroups would wait for that instance, and then merge only one of the
 * others, as a partition of one. The remaining members would be left out and lose their seniority.
 */
final class RestartMergeFilter extends Protocol {

  @Override
  public Object up(Event event) {
    if (event.getType() != Event.MERGE) {
      return up_prot.up(event);
    }
    Map<Address, View> collected = event.getArg();
    Map<Address, View> views = new HashMap<>(collected);
    views
        .values()
        .removeIf(
            view -> view.size() == 1 && hasOtherInstance(view.getCoord(), collected.values()));
    return views.size() < 2 ? null : up_prot.up(new Event(Event.MERGE, views));
  }

  private static boolean hasOtherInstance(Address node, Collection<View> views) {
    String name = NodeAddress.name(node);
    return views.stream()
        .flatMap(view -> view.getMembers().stream())
        .anyMatch(other -> !other.equals(node) && NodeAddress.name(other).equals(name));
  }
}
