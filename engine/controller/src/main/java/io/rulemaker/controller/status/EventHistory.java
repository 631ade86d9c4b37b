package io.rulemaker.controller.status;

import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.Element;
import io.rulemaker.rules.event.ClusterEvent;
import io.rulemaker.scheduler.model.Options;
import io.rulemaker.scheduler.status.RecordedEvent;
import io.rulemaker.scheduler.status.RecordedEvent.Type;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Appends to the event history of a working CIB, and limits the size of that history.
 *
 * <p>The latest entry of each type for each resource or node is always kept, because it records
 * where a resource last ran. Earlier entries expire after a time, and their number is limited per
 * type. At that limit, the resource or node with the most entries loses its oldest entry. A flood
 * of events therefore does not evict the entries of another type, resource or node.
 */
final class EventHistory {
  private static final Comparator<Deque<RecordedEvent>> EVICTION_PRIORITY =
      Comparator.<Deque<RecordedEvent>>comparingInt(Deque::size)
          .thenComparingLong(entries -> -entries.getFirst().timeMs());

  /** The highest limit on repeated fencing that a rule can enforce. */
  private static final int MAX_FENCINGS_PER_CAUSE = 20;

  private final Element cib;
  private final TreeMap<Long, Element> elements = new TreeMap<>();
  private final Map<Type, Map<String, Deque<RecordedEvent>>> subjects = new EnumMap<>(Type.class);
  private final Map<Type, Integer> sizes = new EnumMap<>(Type.class);

  /** Opens the history of a CIB, which is modified in place. */
  EventHistory(Element cib) {
    this.cib = cib;
    rewrite(0);
  }

  /** Appends an entry. Its time is increased if necessary, so that times are strictly ascending. */
  void add(RecordedEvent entry) {
    alignWithClock(entry.timeMs());
    append(entry);
  }

  /**
   * Shifts all entries back in time if the newest entry is in the future. That happens if the clock
   * was set back or the previous leader's clock was ahead. Without the shift, policies would treat
   * the events as recent until the clock had caught up.
   */
  void alignWithClock(long nowMs) {
    if (!elements.isEmpty() && elements.lastKey() > nowMs + RecordedEvent.MAX_AHEAD_MS) {
      rewrite(nowMs - elements.lastKey());
    }
  }

  private void rewrite(long offsetMs) {
    List<RecordedEvent> entries = RecordedEvent.in(cib);
    cib.child("status").children(RecordedEvent.SECTION).forEach(s -> s.removeChildren(e -> true));
    elements.clear();
    subjects.clear();
    sizes.clear();
    entries.forEach(entry -> append(entry.at(entry.timeMs() + offsetMs)));
  }

  private void append(RecordedEvent given) {
    long earliestMs = elements.isEmpty() ? Long.MIN_VALUE : elements.lastKey() + 1;
    RecordedEvent entry = given.at(Math.max(given.timeMs(), earliestMs));
    Element section = RecordedEvent.sectionOf(cib.child("status"));
    elements.put(entry.timeMs(), section.add(entry.toElement()));
    Deque<RecordedEvent> own =
        subjects(entry.type()).computeIfAbsent(entry.subject(), s -> new ArrayDeque<>(2));
    own.add(entry);
    sizes.merge(entry.type(), 1, Integer::sum);
    int kept = entry.type() == Type.FENCING_CAUSE ? MAX_FENCINGS_PER_CAUSE : 1;
    if (!entry.type().isVisible() && own.size() > kept) {
      removeOldest(own);
    }
    evict(entry.type(), Options.MAX_EARLIER_EVENTS);
  }

  /** Limits the entries of each type, not counting the latest entry of each resource or node. */
  void trim(int maxEarlierEntries) {
    sizes.keySet().stream().filter(Type::isVisible).forEach(type -> evict(type, maxEarlierEntries));
  }

  private void evict(Type type, int maxEarlierEntries) {
    Map<String, Deque<RecordedEvent>> ofType = subjects(type);
    while (sizes.getOrDefault(type, 0) - ofType.size() > maxEarlierEntries) {
      removeOldest(Collections.max(ofType.values(), EVICTION_PRIORITY));
    }
  }

  /** Removes expired entries, and all entries about resources and nodes that no longer exist. */
  void prune(long nowMs, Predicate<RecordedEvent> subjectExists) {
    long oldestMs = nowMs - ClusterEvent.RETENTION.toMillis();
    for (Map<String, Deque<RecordedEvent>> ofType : subjects.values()) {
      for (Deque<RecordedEvent> entries : ofType.values()) {
        boolean exists = subjectExists.test(entries.getFirst());
        while (exists
            ? entries.size() > 1 && entries.getFirst().timeMs() < oldestMs
            : !entries.isEmpty()) {
          removeOldest(entries);
        }
      }
      ofType.values().removeIf(Deque::isEmpty);
    }
  }

  /** Removes the entries of a type, except those of some subjects. */
  void retain(Type type, Set<String> kept) {
    subjects(type)
        .forEach(
            (subject, entries) -> {
              while (!kept.contains(subject) && !entries.isEmpty()) {
                removeOldest(entries);
              }
            });
    subjects(type).values().removeIf(Deque::isEmpty);
  }

  private void removeOldest(Deque<RecordedEvent> entries) {
    RecordedEvent oldest = entries.removeFirst();
    requireNonNull(elements.remove(oldest.timeMs())).detach();
    sizes.merge(oldest.type(), -1, Integer::sum);
  }

  /** Returns the latest entry of any of the given types for a resource or node, or null. */
  @Nullable RecordedEvent latest(String subject, Type... types) {
    RecordedEvent latest = null;
    for (Type type : types) {
      Deque<RecordedEvent> entries = subjects(type).get(subject);
      if (entries != null && (latest == null || entries.getLast().timeMs() > latest.timeMs())) {
        latest = entries.getLast();
      }
    }
    return latest;
  }

  /** Returns the latest entry of a type for each subject, oldest first. */
  List<RecordedEvent> latestOfEachSubject(Type type) {
    return subjects(type).values().stream()
        .map(Deque::getLast)
        .sorted(Comparator.comparingLong(RecordedEvent::timeMs))
        .toList();
  }

  private Map<String, Deque<RecordedEvent>> subjects(Type type) {
    return subjects.computeIfAbsent(type, each -> new HashMap<>());
  }
}
