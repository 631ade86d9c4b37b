package io.rulemaker.membership.status;

import io.rulemaker.cib.Element;
import io.rulemaker.membership.MemberMessage.EventChanges;
import io.rulemaker.membership.MemberMessage.StatusSnapshot;
import io.rulemaker.scheduler.status.RecordedEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A member's copy of the leader's event history. Entries are identified by their time. */
public final class EventReplica {
  private static final Comparator<RecordedEvent> BY_TERM_AND_TIME =
      Comparator.comparingLong(RecordedEvent::term).thenComparingLong(RecordedEvent::timeMs);

  private final Map<Long, Element> entries = new TreeMap<>();

  /**
   * Returns the event history that a new leader continues from. Selects the copy that has the
   * newest entry recorded with quorum. Copies are not merged, because an isolated minority wrongly
   * records healthy nodes as lost.
   */
  public static List<Element> mostAuthoritative(List<StatusSnapshot> copies) {
    return copies.stream()
        .max(
            Comparator.comparing(
                    EventReplica::lastWithQuorum, Comparator.nullsFirst(BY_TERM_AND_TIME))
                .thenComparingLong(StatusSnapshot::term)
                .thenComparingLong(StatusSnapshot::number))
        .map(StatusSnapshot::events)
        .orElse(List.of());
  }

  private static @Nullable RecordedEvent lastWithQuorum(StatusSnapshot copy) {
    return RecordedEvent.parse(copy.events()).stream()
        .filter(entry -> entry.term() > 0)
        .max(BY_TERM_AND_TIME)
        .orElse(null);
  }

  /** Adds copies of history entries to a {@code status} element that has no history yet. */
  public static void addTo(Element status, List<Element> events) {
    events.forEach(event -> RecordedEvent.sectionOf(status).add(event.copy()));
  }

  /** Returns the entries, oldest first. */
  List<Element> all() {
    return List.copyOf(entries.values());
  }

  void replace(List<Element> events) {
    entries.clear();
    apply(new EventChanges(events, List.of()));
  }

  void apply(EventChanges changes) {
    changes.removed().forEach(entries::remove);
    changes.added().forEach(event -> entries.put(RecordedEvent.timeOf(event), event));
  }

  /** Returns the changes that turn this copy into the given history, or null if there are none. */
  @Nullable EventChanges changesTo(List<Element> events) {
    // Both lists are in chronological order, so most entries can be matched without parsing them.
    int unchanged = 0;
    Map<Long, Element> removed = new HashMap<>();
    for (Map.Entry<Long, Element> entry : entries.entrySet()) {
      if (unchanged < events.size() && entry.getValue().contentEquals(events.get(unchanged))) {
        unchanged++;
      } else {
        removed.put(entry.getKey(), entry.getValue());
      }
    }
    List<Element> added = new ArrayList<>();
    for (Element event : events.subList(unchanged, events.size())) {
      Element known = removed.remove(RecordedEvent.timeOf(event));
      if (known == null || !known.contentEquals(event)) {
        added.add(event.copy());
      }
    }
    return added.isEmpty() && removed.isEmpty()
        ? null
        : new EventChanges(added, removed.keySet().stream().sorted().toList());
  }
}
