package io.rulemaker.transport.jgroups;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.MergeView;
import org.jgroups.View;
import org.jgroups.stack.Protocol;

/**
 * Keeps the nodes that a merge has left out connected until the next merge can add them again.
 *
 * <p>JGroups builds a merged view from the views that it collected earlier, and from the nodes that
 * respond during the merge. It therefore omits a healthy node that has joined meanwhile or responds
 * late. That is not evidence of a failure, so it must not get the node fenced. The transport below
 * this protocol keeps its connections and heartbeats to such a node, and {@link #members} lists it.
 */
final class MergeGrace extends Protocol {
  private final LongSupplier graceMs;

  /** The nodes that were left out, each with the view that omitted it. */
  private final Map<Address, View> omitted = new LinkedHashMap<>();

  private View current;
  private volatile List<Address> members = List.of();
  private volatile Runnable expiryListener = () -> {};

  MergeGrace(LongSupplier graceMs) {
    this.graceMs = graceMs;
  }

  /** Returns the nodes of the current view, followed by those that are in their grace period. */
  List<Address> members() {
    return members;
  }

  /** Sets the callback for a change of {@link #members} that comes without a new view. */
  void setExpiryListener(Runnable listener) {
    expiryListener = listener;
  }

  @Override
  public Object down(Event event) {
    return event.getType() == Event.VIEW_CHANGE ? install(event.getArg()) : down_prot.down(event);
  }

  private synchronized Object install(View view) {
    if (view instanceof MergeView && current != null) {
      current.getMembers().forEach(node -> omitted.put(node, view));
    }
    current = view;
    // Compare names, because a new instance of a node proves that the old one has exited.
    Set<String> names =
        view.getMembers().stream().map(NodeAddress::name).collect(Collectors.toSet());
    omitted.keySet().removeIf(node -> names.contains(NodeAddress.name(node)));
    if (omitted.containsValue(view)) {
      getTransport()
          .getTimer()
          .schedule(
              () -> expireIf(entry -> entry.getValue().equals(view)),
              graceMs.getAsLong(),
              TimeUnit.MILLISECONDS);
    }
    return updateTransport();
  }

  /** Ends the grace period of nodes that the failure detector has lost. */
  void expire(Collection<Address> lost) {
    expireIf(entry -> lost.contains(entry.getKey()));
  }

  private void expireIf(Predicate<Map.Entry<Address, View>> condition) {
    synchronized (this) {
      if (!omitted.entrySet().removeIf(condition)) {
        return;
      }
      updateTransport();
    }
    expiryListener.run();
  }

  private Object updateTransport() {
    List<Address> all = new ArrayList<>(current.getMembers());
    all.addAll(omitted.keySet());
    members = List.copyOf(all);
    return down_prot.down(new Event(Event.VIEW_CHANGE, new View(current.getViewId(), all)));
  }
}
